package dev.weir.web.api.dashboard;

import dev.weir.crds.query.StructuredQuery;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The query of a chart whose joined tables are requested.
 *
 * @param sql mutually exclusive with {@code query}
 * @param namespace the namespace of unqualified table names; null for {@code default}
 * @param cluster null for the default cluster
 */
public record ChartJoinsRequest(
    @Nullable String sql,
    @Schema(ref = "#/components/schemas/StructuredQuery") @Nullable StructuredQuery query,
    @Nullable String namespace,
    @Nullable String cluster) {}
