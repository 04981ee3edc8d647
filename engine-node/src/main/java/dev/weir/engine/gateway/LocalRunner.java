package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.execution.duckdb.ArrowRun;
import dev.weir.engine.execution.duckdb.DuckSession;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.explain.BytesRead;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs queries with the SQL engine of this process. */
public final class LocalRunner implements StatementRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRunner.class);

  private final DuckSessions sessions;
  private final BytesRead bytesRead;
  private final BufferAllocator allocator;
  private final Explainer explainer;

  /**
   * @param threads of the SQL engine
   * @param allocator of the batches
   */
  public LocalRunner(
      DuckSessions sessions, BytesRead bytesRead, BufferAllocator allocator, int threads) {
    this.sessions = sessions;
    this.bytesRead = bytesRead;
    this.allocator = allocator;
    this.explainer = new Explainer(allocator, threads, bytesRead);
  }

  @Override
  public void run(StatementTask task, Watcher watcher, BatchSink sink) throws IOException {
    RestartableSink restartable = new RestartableSink(sink);
    if (!run(task, watcher, restartable, false)) {
      watcher.stopper().check();
      boolean ignored = run(task, watcher, restartable, true);
    }
  }

  /**
   * Runs a task.
   *
   * @param again it failed, perhaps because of something that the node keeps to be fast
   * @return false when it failed for such a reason and nobody has seen anything of it
   */
  private boolean run(StatementTask task, Watcher watcher, RestartableSink sink, boolean again)
      throws IOException {
    DuckSession session;
    try {
      session = open(task, watcher.stopper(), again);
    } catch (WeirException e) {
      if (again || e.code() != ErrorCode.CORRUPT_DATA_FILE) {
        throw e;
      }
      // A copy that the engine could not even look into is looked at again by now.
      return false;
    }
    try (session) {
      try {
        session.claim(task.cluster());
        watcher.stopper().enterSession(session::cancel);
        watcher.planned(PlanTotals.of(session.plan()), session::percent);
        if (task.statement().mode() != Dialect.Mode.RUN) {
          CommandRows.write(explainer.explain(session, task, watcher::ran), allocator, sink);
          return true;
        }
        RunProfile profile =
            ArrowRun.run(session, task.context().request().parameters(), allocator, sink);
        watcher.ran(
            RunTotals.of(profile, bytesRead.of(profile, session.plan()), session.bytesFetched()));
        return true;
      } catch (WeirException e) {
        if (sink.isUnderWay() || !session.doubtCopies(e) || again) {
          throw e;
        }
        LOG.warn("query.again over the data files themselves", e);
        return false;
      } finally {
        watcher.stopper().leaveSession();
      }
    }
  }

  private DuckSession open(StatementTask task, Stopper stopper, boolean again) {
    try {
      // Files may have to be fetched first.
      stopper.enterWait();
      return again
          ? sessions.openPlain(task.context(), task.statement(), task.resolution())
          : sessions.open(task.context(), task.statement(), task.resolution());
    } finally {
      stopper.leaveWait();
    }
  }

  @Override
  public void close() {}
}
