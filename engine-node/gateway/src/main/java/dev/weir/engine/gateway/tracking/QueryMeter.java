package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryStage;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.RunTotals;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the statistics of one query. Written by the thread that runs the query; readable from
 * any thread.
 */
public final class QueryMeter {
  private static final long NANOS_PER_MICRO = 1_000;
  private static final double PERCENT_ALL = 100;

  private final long startNanos = System.nanoTime();
  private volatile long queuedNanos;
  private volatile long planNanos;
  private volatile long runNanos;
  private volatile long totalNanos = -1;
  private volatile long rowsReturned;
  private volatile long bytesReturned;
  private volatile double percent = -1;
  private volatile @Nullable DoubleSupplier progress;
  private volatile long rowsPlanned;
  private volatile boolean cacheHit;
  private volatile boolean truncated;
  private volatile List<PinnedTable> tables = List.of();
  private volatile List<QueryStage> stages = List.of();
  private volatile int filesRead;
  private volatile int filesTotal;
  private volatile int filesStreamed;
  private volatile @Nullable RollupUse rollup;
  private volatile long rowsTotal;
  private volatile long rowsRead;
  private volatile long bytesRead;
  private volatile long bytesFetched;
  private volatile long cpuMicros;

  void queued(long nanos) {
    queuedNanos = nanos;
  }

  public void planned(long nanos) {
    planNanos += nanos;
  }

  void ran(long nanos) {
    runNanos = nanos;
  }

  void tables(List<PinnedTable> pinned) {
    tables = pinned;
  }

  void plan(PlanTotals planned) {
    rowsPlanned = planned.rowsPlanned();
    filesRead = planned.filesRead();
    filesTotal = planned.filesTotal();
    filesStreamed = planned.filesStreamed();
    rollup = planned.rollup();
    rowsTotal = planned.rowsTotal();
  }

  void profile(RunTotals totals) {
    rowsRead = totals.rowsRead();
    bytesRead = totals.bytesRead();
    bytesFetched = totals.bytesFetched();
    cpuMicros = totals.cpuMicros();
  }

  void stages(List<QueryStage> current) {
    stages = current;
  }

  public void returned(long rows, long bytes) {
    rowsReturned = rows;
    bytesReturned = bytes;
  }

  /** Sets the source of the progress percentage; null if there is none. */
  public void watch(@Nullable DoubleSupplier source) {
    progress = source;
    if (source == null) {
      rowsPlanned = 0;
    }
  }

  void percent(double value) {
    percent = value;
  }

  void truncated() {
    truncated = true;
  }

  /** Records a result cache hit, copying statistics from the execution that produced the result. */
  public void cacheHit(QueryStats original) {
    cacheHit = true;
    truncated = original.truncated();
    rowsReturned = original.rowsReturned();
    bytesReturned = original.bytesReturned();
    filesTotal = original.filesTotal();
    rowsTotal = original.rowsTotal();
    percent = 100;
  }

  void ended() {
    totalNanos = System.nanoTime() - startNanos;
  }

  /** Returns the nanoseconds since the query was submitted. */
  public long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }

  /**
   * Returns the rows read. DuckDB reports the count only at the end; until then it is estimated
   * from scan progress.
   */
  private long rowsRead(double done) {
    if (rowsRead > 0 || done <= 0) {
      return rowsRead;
    }
    return Math.round(rowsPlanned * Math.min(done, PERCENT_ALL) / PERCENT_ALL);
  }

  public QueryStats stats() {
    DoubleSupplier source = progress;
    double done = source == null ? percent : source.getAsDouble();
    long total = totalNanos < 0 ? elapsedNanos() : totalNanos;
    return new QueryStats(
        cacheHit,
        queuedNanos / NANOS_PER_MICRO,
        planNanos / NANOS_PER_MICRO,
        runNanos / NANOS_PER_MICRO,
        total / NANOS_PER_MICRO,
        cpuMicros,
        rowsReturned,
        bytesReturned,
        rowsRead(done),
        bytesRead,
        bytesFetched,
        rowsTotal,
        filesRead,
        filesTotal,
        done,
        truncated,
        tables,
        stages,
        filesStreamed == 0 ? null : filesStreamed,
        rollup);
  }
}
