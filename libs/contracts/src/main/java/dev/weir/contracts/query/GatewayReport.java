package dev.weir.contracts.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current load on one gateway.
 *
 * @param problem why the gateway did not report its load; null if it did
 * @param clusters every cluster of the warehouse, with this gateway's share of its queries
 * @param queries the oldest {@link #QUERIES_MAX} unfinished statements that the caller may see
 * @param truncated whether the caller may see further unfinished statements
 * @param localCache the caches of the gateway's own process; null unless it runs the queries itself
 */
public record GatewayReport(
    @Nullable String problem,
    List<ClusterShare> clusters,
    List<ClusterQuery> queries,
    boolean truncated,
    @Nullable CacheUsage localCache) {
  /** Limits the size of a report, in which a statement can take 10,000 characters. */
  public static final int QUERIES_MAX = 1_000;

  /**
   * A gateway's view of a cluster.
   *
   * @param nodes number of nodes, or Trino workers, that accept queries
   * @param slotsPerNode number of queries that a node runs concurrently
   */
  public record ClusterShare(
      String name,
      boolean isDefault,
      boolean trino,
      int nodes,
      int running,
      int queued,
      int slotsPerNode) {}

  public static GatewayReport failed(String problem) {
    return new GatewayReport(problem, List.of(), List.of(), false, null);
  }
}
