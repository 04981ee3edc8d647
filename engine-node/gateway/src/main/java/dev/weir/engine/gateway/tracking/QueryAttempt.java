package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import java.io.IOException;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** One attempt to run a query, which records its statistics. Used once, by one thread. */
public final class QueryAttempt extends MeteringWatcher {
  private static final QueueWait ON_NODE =
      new QueueWait(
          "its compute node to plan it and fetch its data files",
          "Read less data, or increase the statement timeout.");

  private final TrackedQuery query;
  private final StatementRunner runner;
  private final StatementTask task;
  private final long rowsMax;
  private final int columnsMax;
  private final long planStart = System.nanoTime();
  private long runStart;

  /**
   * Creates the attempt.
   *
   * @param rowsMax row count at which the result is truncated; 0 for no limit
   */
  public QueryAttempt(
      TrackedQuery query,
      StatementRunner runner,
      StatementTask task,
      long rowsMax,
      int columnsMax) {
    super(query);
    this.query = query;
    this.runner = runner;
    this.task = task;
    this.rowsMax = rowsMax;
    this.columnsMax = columnsMax;
  }

  /** Runs the query into the sink and returns whether the result was truncated. */
  public boolean runInto(BatchSink sink) throws IOException, NodeLostException {
    boolean limited = task.statement().mode() == Dialect.Mode.RUN;
    try {
      runner.run(task, this, limited ? new LimitedSink(sink, rowsMax, columnsMax, query) : sink);
      return false;
    } catch (LimitedSink.RowLimitReached truncated) {
      return true;
    } finally {
      if (runStart != 0) {
        query.meter().watch(null);
        query.meter().ran(System.nanoTime() - runStart);
      }
    }
  }

  @Override
  public AdmissionController.@Nullable Permit slot() {
    return query.slot();
  }

  @Override
  public void dispatched() {
    query.waitFor(() -> ON_NODE);
  }

  @Override
  public void queuedOnNode(QueueWait wait) {
    query.waitFor(() -> wait);
  }

  @Override
  public void planned(PlanTotals totals, DoubleSupplier percent) {
    query.endWait();
    query.meter().plan(totals);
    WarningCode.LOSSY_CONVERSION.ofEach(totals.warnings()).forEach(query::warn);
    query.meter().planned(System.nanoTime() - planStart);
    super.planned(totals, percent);
    query.moveTo(QueryState.RUNNING);
    runStart = System.nanoTime();
  }
}
