package dev.weir.engine.task;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.execution.duckdb.Cancellation;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Cancels one query in any phase by interrupting both its waiting thread and its DuckDB session.
 * DuckDB loses an interrupt that arrives just before execution starts, so the interrupt is repeated
 * until the query has ended. Thread-safe.
 */
public final class QueryCanceller implements Cancellation {
  private static final Duration INTERRUPT_INTERVAL = Duration.ofMillis(20);

  private final ScheduledExecutorService timer;
  private @Nullable WeirException reason;
  private @Nullable Thread waiter;
  private @Nullable Runnable session;
  private @Nullable PeriodicTask repeater;
  private boolean ended;

  /**
   * Creates the canceller.
   *
   * @param timer schedules the repeated interrupts
   */
  public QueryCanceller(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /** Stops the query with the given error. Only the first call has an effect. */
  public synchronized void stop(WeirException cause) {
    if (ended || reason != null) {
      return;
    }
    reason = cause;
    interrupt();
    repeater =
        PeriodicTask.every("query-interrupt", INTERRUPT_INTERVAL, this::interrupt)
            .on(timer)
            .start();
  }

  private synchronized void interrupt() {
    if (ended) {
      return;
    }
    if (session != null) {
      session.run();
    }
    if (waiter != null) {
      waiter.interrupt();
    }
  }

  /**
   * Throws if the query has been stopped.
   *
   * @throws WeirException the reason for stopping
   */
  @Override
  public synchronized void check() {
    if (reason != null) {
      throw reason;
    }
  }

  /** Returns the reason for stopping, or null if the query has not been stopped. */
  public synchronized @Nullable WeirException reason() {
    return reason;
  }

  /** Starts a section in which the calling thread may be interrupted. */
  public synchronized void enterWait() {
    check();
    waiter = Thread.currentThread();
  }

  /** Ends the interruptible section and clears any interrupt that arrived late. */
  public synchronized void leaveWait() {
    waiter = null;
    if (reason != null) {
      boolean ignored = Thread.interrupted();
    }
  }

  /**
   * Registers the running session so that it can be cancelled.
   *
   * @param cancel cancels the session; may be called repeatedly and from any thread
   */
  @Override
  public synchronized void enterSession(Runnable cancel) {
    session = cancel;
    check();
  }

  /** Unregisters the running session. */
  @Override
  public synchronized void leaveSession() {
    session = null;
  }

  /** Marks the query as finished and stops repeating interrupts. */
  public synchronized void end() {
    ended = true;
    if (repeater != null) {
      repeater.close();
    }
  }
}
