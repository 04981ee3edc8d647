package dev.weir.engine.execution.duckdb;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Admits optional background work while the engine is idle, one job at a time, and cancels the job
 * when a statement arrives. It has no thread: callers try again while they have work. Thread-safe.
 */
public final class IdleGate {
  private int running;
  private long lastActiveNanos = System.nanoTime();
  private @Nullable Permit holder;

  public IdleGate() {}

  /** The permission to run one job. Operations of the thread that obtained it do not cancel it. */
  public final class Permit implements AutoCloseable {
    private final Thread owner = Thread.currentThread();
    private final Runnable cancel;

    private Permit(Runnable cancel) {
      this.cancel = cancel;
    }

    @Override
    public void close() {
      synchronized (IdleGate.this) {
        holder = null;
      }
    }
  }

  /**
   * Returns a permit, or null if another job has one or a statement ran within {@code quiet}.
   *
   * @param cancel runs on the thread of each arriving statement, so it must not block
   */
  public synchronized @Nullable Permit tryEnter(Duration quiet, Runnable cancel) {
    if (holder != null || running > 0 || System.nanoTime() - lastActiveNanos < quiet.toNanos()) {
      return null;
    }
    holder = new Permit(cancel);
    return holder;
  }

  /** Records that a statement is about to run. */
  public synchronized void recordActivity() {
    if (holder != null && holder.owner.equals(Thread.currentThread())) {
      return;
    }
    lastActiveNanos = System.nanoTime();
    if (holder != null) {
      holder.cancel.run();
    }
  }

  public synchronized void operationStarted() {
    running++;
    recordActivity();
  }

  public synchronized void operationFinished() {
    running--;
    recordActivity();
  }
}
