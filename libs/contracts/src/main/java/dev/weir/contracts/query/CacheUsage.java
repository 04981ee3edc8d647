package dev.weir.contracts.query;

import dev.weir.contracts.meta.v1.NodeCache;

/**
 * The disk caches of a node that runs DuckDB.
 *
 * @param fileBytes size of the cached data files
 * @param fileCapacityBytes 0 if the node has no file cache, because it reads a local object store
 * @param fileHits data file columns found in the cache since the node started
 * @param fileMisses data file columns that had to be fetched
 * @param hotBytes size of the hot tier
 * @param hotTables number of table snapshots in the hot tier
 */
public record CacheUsage(
    long fileBytes,
    long fileCapacityBytes,
    long fileHits,
    long fileMisses,
    long hotBytes,
    int hotTables) {
  /** Converts the values in a node's lease. */
  public static CacheUsage of(NodeCache cache) {
    return new CacheUsage(
        cache.getFileBytes(),
        cache.getFileCapacityBytes(),
        cache.getFileHits(),
        cache.getFileMisses(),
        cache.getHotBytes(),
        cache.getHotTables());
  }

  public NodeCache toMessage() {
    return NodeCache.newBuilder()
        .setFileBytes(fileBytes)
        .setFileCapacityBytes(fileCapacityBytes)
        .setFileHits(fileHits)
        .setFileMisses(fileMisses)
        .setHotBytes(hotBytes)
        .setHotTables(hotTables)
        .build();
  }
}
