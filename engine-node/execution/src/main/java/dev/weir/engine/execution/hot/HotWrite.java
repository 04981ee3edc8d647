package dev.weir.engine.execution.hot;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.Interrupts;
import dev.weir.engine.execution.duckdb.ResourceBudget;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * A write to a hot tier file, which an interrupt of its thread cancels. Only {@link #cancel} may be
 * called by other threads.
 */
public final class HotWrite {
  /** The statements of a transaction. */
  interface Body {
    HotContents run() throws SQLException, IOException;
  }

  private static final Duration CANCEL_POLL_INTERVAL = Duration.ofMillis(50);

  private final Duration fetchTimeout;
  private @Nullable DuckDBConnection running;
  private volatile boolean cancelled;

  /**
   * @param fetchTimeout how long to wait for data files
   */
  public HotWrite(Duration fetchTimeout) {
    this.fetchTimeout = fetchTimeout;
  }

  /** Makes the write fail with {@link CancellationException}, unless it is already committing. */
  public synchronized void cancel() {
    cancelled = true;
    if (running != null) {
      Interrupts.interrupt(running);
    }
  }

  Instant fetchDeadline() {
    return Instant.now().plus(fetchTimeout);
  }

  /** Runs a transaction and returns the contents that it committed. */
  HotContents commit(DuckEngine engine, Body body) throws SQLException, IOException {
    DuckDBConnection connection = engine.borrow();
    boolean committed = false;
    try (ResourceBudget.Claim claim = engine.budget().claim(null)) {
      DuckEngine.execute(connection, "BEGIN");
      HotContents contents;
      try (PeriodicTask watcher = watch(Thread.currentThread())) {
        setRunning(connection);
        contents = body.run();
      } finally {
        setRunning(null);
      }
      DuckEngine.execute(connection, "COMMIT");
      committed = true;
      return contents;
    } finally {
      // Closing the connection rolls the transaction back.
      engine.release(connection, committed);
    }
  }

  /**
   * DuckDB ignores the interrupt of a thread, and loses a cancellation that arrives just before a
   * statement starts.
   */
  private PeriodicTask watch(Thread writer) {
    return PeriodicTask.every(
            "hot-write-cancel",
            CANCEL_POLL_INTERVAL,
            () -> {
              if (cancelled || writer.isInterrupted()) {
                cancel();
              }
            })
        .start();
  }

  /** Runs a statement of the transaction and returns the number of rows that it changed. */
  long execute(String sql) throws SQLException {
    requireActive();
    try (Statement statement = running.createStatement()) {
      return statement.executeLargeUpdate(sql);
    } catch (SQLException e) {
      requireActive();
      throw e;
    }
  }

  private void requireActive() {
    if (cancelled) {
      throw new CancellationException();
    }
  }

  private synchronized void setRunning(@Nullable DuckDBConnection connection) {
    running = connection;
  }
}
