package dev.weir.web.server.query;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to prefetch the data of queries that are expected soon.
 *
 * @param queries the queries, one statement each
 * @param namespace the namespace of unqualified names; null for {@code default}
 * @param cluster name of the ComputeCluster that will run the queries; null for the default cluster
 */
@Schema(description = "Queries whose data files should be prefetched")
public record WarmQueries(
    List<String> queries, @Nullable String namespace, @Nullable String cluster) {}
