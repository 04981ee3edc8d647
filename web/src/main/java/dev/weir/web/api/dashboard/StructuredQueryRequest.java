package dev.weir.web.api.dashboard;

import dev.weir.crds.query.StructuredQuery;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A structured query that belongs to no dashboard.
 *
 * @param namespace resolves an unqualified table name; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param rowsMax row limit; null for 10,000
 */
public record StructuredQueryRequest(
    @Schema(ref = "#/components/schemas/StructuredQuery") StructuredQuery query,
    @Nullable String namespace,
    @Nullable String cluster,
    @Nullable Integer rowsMax) {}
