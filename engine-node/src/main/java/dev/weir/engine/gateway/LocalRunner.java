package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.execution.duckdb.ArrowExecution;
import dev.weir.engine.execution.duckdb.DuckSession;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.explain.BytesReadEstimator;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs queries on this process's DuckDB. */
public final class LocalRunner implements StatementRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRunner.class);

  private final DuckSessions sessions;
  private final BytesReadEstimator bytesRead;
  private final BufferAllocator allocator;
  private final Explainer explainer;

  /**
   * Creates the runner.
   *
   * @param threads number of DuckDB threads
   * @param allocator allocates result batches
   */
  public LocalRunner(
      DuckSessions sessions, BytesReadEstimator bytesRead, BufferAllocator allocator, int threads) {
    this.sessions = sessions;
    this.bytesRead = bytesRead;
    this.allocator = allocator;
    this.explainer = new Explainer(allocator, threads, bytesRead);
  }

  @Override
  public void run(StatementTask task, Watcher watcher, BatchSink sink) throws IOException {
    RestartableSink restartable = new RestartableSink(sink);
    if (!run(task, watcher, restartable, false)) {
      watcher.canceller().check();
      boolean ignored = run(task, watcher, restartable, true);
    }
  }

  /**
   * Makes one attempt to run a query.
   *
   * @param retry whether an earlier attempt failed, possibly because locally cached data was
   *     corrupt
   * @return false if this attempt may have failed because of corrupt cached data and has sent no
   *     rows, so that it should be retried
   */
  private boolean run(StatementTask task, Watcher watcher, RestartableSink sink, boolean retry)
      throws IOException {
    DuckSession session;
    try {
      session = open(task, watcher.canceller(), retry);
    } catch (WeirException e) {
      if (retry || e.code() != ErrorCode.CORRUPT_DATA_FILE) {
        throw e;
      }
      // A cached file that DuckDB could not open has been marked for verification, so a retry may
      // succeed.
      return false;
    }
    try (session) {
      try {
        session.claim(task.cluster());
        watcher.canceller().enterSession(session::cancel);
        watcher.planned(PlanTotals.of(session.plan()), session::percent);
        if (task.statement().mode() != Dialect.Mode.RUN) {
          CommandRows.write(explainer.explain(session, task, watcher::completed), allocator, sink);
          return true;
        }
        RunProfile profile =
            ArrowExecution.run(session, task.context().request().parameters(), allocator, sink);
        watcher.completed(
            RunTotals.of(profile, bytesRead.of(profile, session.plan()), session.bytesFetched()));
        return true;
      } catch (WeirException e) {
        if (sink.hasOutput() || !session.invalidateLocalCopies(e) || retry) {
          throw e;
        }
        LOG.warn(
            "locally cached data may be corrupt; retrying the query with complete data "
                + "files only",
            e);
        return false;
      } finally {
        watcher.canceller().leaveSession();
      }
    }
  }

  private DuckSession open(StatementTask task, QueryCanceller canceller, boolean retry) {
    try {
      // Allow a cancellation to interrupt this thread, because opening the session may have to
      // download files.
      canceller.enterWait();
      return retry
          ? sessions.openWithFullFiles(task.context(), task.statement(), task.resolution())
          : sessions.open(task.context(), task.statement(), task.resolution());
    } finally {
      canceller.leaveWait();
    }
  }

  @Override
  public void close() {}
}
