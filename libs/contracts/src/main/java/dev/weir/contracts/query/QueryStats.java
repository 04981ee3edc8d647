package dev.weir.contracts.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The execution statistics of a query. They are updated while the query runs and are final once it
 * has finished.
 *
 * @param cacheHit whether the result came from the result cache
 * @param queuedMicros time waiting for admission, including a cluster wake-up
 * @param planMicros time for parsing, resolving, authorizing and planning file access
 * @param runMicros time in the SQL engine until the last batch was produced
 * @param totalMicros time from submission to the last batch, or until now
 * @param cpuMicros CPU time of all SQL engine threads; 0 if unknown
 * @param rowsReturned result rows so far
 * @param bytesReturned Arrow size of the result so far; for a running load, the size of the file
 * @param rowsRead rows in the row groups that were read; while the query runs, an estimate from its
 *     progress
 * @param bytesRead compressed size of the column chunks that were read; 0 until the query has
 *     finished
 * @param bytesFetched bytes fetched from the object store because they were not in the disk cache;
 *     0 without a disk cache, on a result cache hit, and until the query has finished
 * @param rowsTotal rows in all files of the pinned snapshots; like the rows, bytes and files read,
 *     0 if a row filter applies
 * @param filesRead number of data files read
 * @param filesTotal number of data files in the pinned snapshots
 * @param percent progress from 0 to 100; -1 if unknown
 * @param truncated whether the result was cut off at the row limit
 * @param tables the table snapshots that were read
 * @param stages the stages of a query on a Trino cluster; empty for other statements
 * @param filesStreamed number of files read that were streamed because they do not fit in the
 *     node's file cache; null if there are none
 * @param rollup the rollup that was used, or why none was; null without an aggregate, on a result
 *     cache hit, for a guest, and if a row filter applies
 */
public record QueryStats(
    boolean cacheHit,
    long queuedMicros,
    long planMicros,
    long runMicros,
    long totalMicros,
    long cpuMicros,
    long rowsReturned,
    long bytesReturned,
    long rowsRead,
    long bytesRead,
    long bytesFetched,
    long rowsTotal,
    int filesRead,
    int filesTotal,
    double percent,
    boolean truncated,
    List<PinnedTable> tables,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<QueryStage> stages,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer filesStreamed,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RollupUse rollup) {

  public QueryStats {
    stages = stages == null ? List.of() : stages;
  }

  /** Returns the statistics of work for which only the duration and the progress are known. */
  public static QueryStats ofProgress(long totalMicros, double percent) {
    return new QueryStats(
        false,
        0,
        0,
        0,
        totalMicros,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        percent,
        false,
        List.of(),
        List.of(),
        null,
        null);
  }

  /** Returns a copy without the rollup, whose detail names columns of the statement. */
  public QueryStats withoutRollup() {
    return with(tables, null);
  }

  public QueryStats withTables(List<PinnedTable> replacement) {
    return with(replacement, rollup);
  }

  private QueryStats with(List<PinnedTable> newTables, @Nullable RollupUse newRollup) {
    return new QueryStats(
        cacheHit,
        queuedMicros,
        planMicros,
        runMicros,
        totalMicros,
        cpuMicros,
        rowsReturned,
        bytesReturned,
        rowsRead,
        bytesRead,
        bytesFetched,
        rowsTotal,
        filesRead,
        filesTotal,
        percent,
        truncated,
        newTables,
        stages,
        filesStreamed,
        newRollup);
  }

  /**
   * Returns a copy for a user who is subject to a row filter. It omits row counts, and the files
   * and bytes read, which reveal the bounds of hidden values. It also omits the rollup, whose use
   * depends on the number of hidden rows.
   */
  public QueryStats withoutRowCounts() {
    return new QueryStats(
        cacheHit,
        queuedMicros,
        planMicros,
        runMicros,
        totalMicros,
        cpuMicros,
        rowsReturned,
        bytesReturned,
        0,
        0,
        0,
        0,
        0,
        filesTotal,
        percent,
        truncated,
        tables,
        stages.stream().map(QueryStage::withoutCounts).toList(),
        null,
        null);
  }
}
