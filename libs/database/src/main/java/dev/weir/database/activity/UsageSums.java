package dev.weir.database.activity;

/** The resource usage of a set of statements. The counters are those of {@link QueryUsage}. */
public record UsageSums(
    long queries,
    long failedQueries,
    long cacheHits,
    long unmeasuredQueries,
    long rowsReturned,
    long bytesScanned,
    long cpuMicros) {
  public static final UsageSums ZERO = new UsageSums(0, 0, 0, 0, 0, 0, 0);

  public UsageSums plus(UsageSums other) {
    return new UsageSums(
        queries + other.queries,
        failedQueries + other.failedQueries,
        cacheHits + other.cacheHits,
        unmeasuredQueries + other.unmeasuredQueries,
        rowsReturned + other.rowsReturned,
        bytesScanned + other.bytesScanned,
        cpuMicros + other.cpuMicros);
  }

  UsageSums minus(UsageSums other) {
    return new UsageSums(
        queries - other.queries,
        failedQueries - other.failedQueries,
        cacheHits - other.cacheHits,
        unmeasuredQueries - other.unmeasuredQueries,
        rowsReturned - other.rowsReturned,
        bytesScanned - other.bytesScanned,
        cpuMicros - other.cpuMicros);
  }
}
