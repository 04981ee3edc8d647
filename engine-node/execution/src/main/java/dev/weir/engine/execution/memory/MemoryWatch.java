package dev.weir.engine.execution.memory;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running statement as the {@link MemoryGuard} sees it. When memory grows beyond the ceiling, the
 * guard cannot attribute the growth, so it suspects every statement and interrupts the queries. A
 * query that then stops is no longer suspected; a function that is still allocating ignores the
 * interrupt. Thread-safe.
 */
public final class MemoryWatch implements AutoCloseable {
  /** The state of a query's result. */
  public enum Output {
    /** No rows have been sent, so the query can run again. */
    NONE,
    /** The query is computing further rows, and is interrupted only as a last resort. */
    STARTED,
    /** The query waits for its reader. It neither allocates nor notices an interrupt. */
    SENDING
  }

  private final Consumer<MemoryWatch> onClose;
  private final Consumer<Boolean> onSuspicion;
  private @Nullable Runnable interrupt;
  private Supplier<Output> output = () -> Output.NONE;
  private volatile boolean interrupted;
  private boolean suspected;
  private boolean closed;

  MemoryWatch(Consumer<MemoryWatch> onClose, Consumer<Boolean> onSuspicion) {
    this.onClose = onClose;
    this.onSuspicion = onSuspicion;
  }

  /** Lets the guard interrupt the statement. The callbacks must not block. */
  public synchronized void permitInterrupt(Runnable interrupt, Supplier<Output> output) {
    this.interrupt = interrupt;
    this.output = output;
  }

  /** Returns whether the guard has interrupted the statement. */
  public boolean isInterrupted() {
    return interrupted;
  }

  /** Returns whether the statement has ignored an interrupt since memory became short. */
  synchronized boolean explainsGrowth() {
    return interrupted && suspected && output.get() != Output.SENDING;
  }

  /**
   * Reacts to growth beyond the ceiling.
   *
   * @param first whether this is the first growth since memory was below the ceiling
   * @param explained whether a query that was interrupted earlier is still running
   */
  synchronized void memoryGrew(boolean first, boolean explained) {
    if (closed || interrupted) {
      return;
    }
    Output state = output.get();
    suspect(!explained && state != Output.SENDING);
    interrupted = interrupt != null && suspected && !(first && state == Output.STARTED);
  }

  /** Reacts to memory that has returned below the ceiling. */
  synchronized void memoryRecovered() {
    suspect(false);
  }

  /** DuckDB loses an interrupt that arrives just before execution starts, so it is repeated. */
  synchronized void deliverInterrupt() {
    if (interrupted && !closed && interrupt != null) {
      interrupt.run();
    }
  }

  private void suspect(boolean now) {
    if (suspected != now) {
      suspected = now;
      onSuspicion.accept(now);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      suspect(false);
    }
    onClose.accept(this);
  }
}
