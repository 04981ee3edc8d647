package dev.weir.engine.gateway.local;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.acceleration.rollup.RollupAttempt;
import dev.weir.engine.acceleration.rollup.Rollups;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.explain.BytesReadEstimator;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.execution.statement.ArrowExecution;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.execution.statement.RollupStatement;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.WarningScope;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs queries on this process's DuckDB. */
public final class LocalRunner implements StatementRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRunner.class);

  /**
   * The data that an attempt reads. A failed attempt is followed only by a later constant, unless
   * it read a rollup.
   */
  private enum Source {
    HOT_TIER,
    DATA_FILES,
    COMPLETE_FILES
  }

  private final DuckSessions sessions;
  private final Rollups rollups;
  private final BytesReadEstimator bytesRead;
  private final BufferAllocator allocator;
  private final Explainer explainer;
  private final MemoryRetry memory = new MemoryRetry();

  /**
   * Creates the runner.
   *
   * @param threads number of DuckDB threads
   * @param allocator allocates result batches
   */
  public LocalRunner(
      DuckSessions sessions,
      Rollups rollups,
      BytesReadEstimator bytesRead,
      BufferAllocator allocator,
      int threads) {
    this.sessions = sessions;
    this.rollups = rollups;
    this.bytesRead = bytesRead;
    this.allocator = allocator;
    this.explainer = new Explainer(allocator, threads, bytesRead);
  }

  @Override
  public void run(StatementTask task, Watcher watcher, BatchSink sink) throws IOException {
    AdmissionController.Permit slot = watcher.slot();
    boolean additional = slot != null && slot.isAdditional();
    // A native call pins the carrier of a virtual thread, so a few heavy queries on such threads
    // would block all HTTP requests.
    if (additional || Thread.currentThread().isVirtual()) {
      String scope = SequenceScope.currentId();
      DisposableThread.run(
          () ->
              SequenceScope.resume(
                  scope,
                  () -> {
                    runAttempts(task, watcher, sink);
                    return task;
                  }),
          () -> additional && slot.hasActiveRival());
    } else {
      runAttempts(task, watcher, sink);
    }
  }

  private void runAttempts(StatementTask task, Watcher watcher, BatchSink sink) throws IOException {
    RestartableSink restartable = new RestartableSink(sink);
    RollupStatement statement =
        sessions.forRollups(task.context(), task.statement(), task.resolution(), task.cluster());
    try (RollupAttempt rollup = rollups.attempt(statement, watcher.canceller())) {
      var unused =
          WarningScope.run(
              watcher::warn,
              () -> {
                memory.run(
                    watcher, restartable, watch -> run(task, watcher, restartable, watch, rollup));
                return task;
              });
    }
  }

  private void run(
      StatementTask task,
      Watcher watcher,
      RestartableSink sink,
      MemoryWatch watch,
      RollupAttempt rollup)
      throws IOException {
    Source next = run(task, watcher, sink, watch, rollup, Source.HOT_TIER);
    while (next != null) {
      watcher.canceller().check();
      next = run(task, watcher, sink, watch, rollup, next);
    }
  }

  /**
   * Makes one attempt to run a query.
   *
   * @return null on success; otherwise the source to try next, if this attempt has sent no rows and
   *     may have failed because cached data is incomplete or corrupt
   */
  private @Nullable Source run(
      StatementTask task,
      Watcher watcher,
      RestartableSink sink,
      MemoryWatch watch,
      RollupAttempt rollup,
      Source source)
      throws IOException {
    boolean retry = source == Source.COMPLETE_FILES;
    DuckSession session;
    try {
      session = open(task, watcher.canceller(), rollup, source);
    } catch (WeirException e) {
      if (retry || e.code() != ErrorCode.CORRUPT_DATA_FILE) {
        throw e;
      }
      // A cached file that DuckDB could not open has been marked for verification, so a retry may
      // succeed.
      return Source.COMPLETE_FILES;
    }
    try (session) {
      try {
        session.claim(task.cluster());
        watcher.canceller().enterSession(session::cancel);
        watch.permitInterrupt(session::cancel, sink::output);
        PlanTotals planned = PlanTotals.of(session.plan());
        watcher.planned(planned, session::percent);
        if (task.statement().mode() != Dialect.Mode.RUN) {
          CommandRows.write(explainer.explain(session, task, watcher::completed), allocator, sink);
          return null;
        }
        RunProfile profile =
            ArrowExecution.run(session, task.context().request().parameters(), allocator, sink);
        watcher.completed(
            RunTotals.of(profile, bytesRead.of(profile, session.plan()), session.bytesFetched())
                .plus(rollup.refreshProfiles()));
        rollup.complete(profile.estimateRowsDecoded(planned.rowsPlanned()));
        return null;
      } catch (WeirException e) {
        if (MemoryRetry.lackedProcessMemory(e, watch)) {
          throw e;
        }
        if (rollup.isServed() && !sink.hasOutput()) {
          LOG.debug("a query failed on a rollup; running it unchanged", e);
          return source;
        }
        if (!sink.hasOutput()
            && watcher.canceller().reason() == null
            && session.failsToBindHotTables()) {
          return Source.DATA_FILES;
        }
        if (sink.hasOutput() || !session.invalidateLocalCopies(e) || retry) {
          throw e;
        }
        LOG.warn(
            "locally cached data may be corrupt; retrying the query with complete data "
                + "files only",
            e);
        return Source.COMPLETE_FILES;
      } finally {
        watcher.canceller().leaveSession();
      }
    }
  }

  private DuckSession open(
      StatementTask task, QueryCanceller canceller, RollupAttempt rollup, Source source) {
    try {
      // Allow a cancellation to interrupt this thread, because opening the session may have to
      // download files.
      canceller.enterWait();
      return rollup.open(
          () ->
              source == Source.COMPLETE_FILES
                  ? sessions.openWithFullFiles(task.context(), task.statement(), task.resolution())
                  : sessions.openUnbound(
                      task.context(),
                      task.statement(),
                      task.resolution(),
                      source == Source.HOT_TIER));
    } finally {
      canceller.leaveWait();
    }
  }

  @Override
  public void close() {}
}
