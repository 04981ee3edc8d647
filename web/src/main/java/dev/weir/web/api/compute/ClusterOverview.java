package dev.weir.web.api.compute;

import dev.weir.web.api.activity.UsageMeasures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a ComputeCluster. Query counts cover all users and all gateways.
 *
 * @param trino whether the engine is Trino rather than DuckDB
 * @param readyNodes number of nodes, or Trino workers, that accept queries
 * @param slotsPerNode number of queries that a node runs concurrently
 * @param fileCacheHitRate the share of data file columns that the current nodes found in their
 *     caches; null for Trino, for a local object store and before the first read
 * @param nodes empty for Trino, and unless the caller is an administrator
 * @param today the usage of the current UTC day that the caller may see
 */
public record ClusterOverview(
    String name,
    boolean isDefault,
    boolean trino,
    ClusterState state,
    int readyNodes,
    int running,
    int queued,
    int slotsPerNode,
    @Nullable Double fileCacheHitRate,
    List<ClusterNode> nodes,
    UsageMeasures today) {}
