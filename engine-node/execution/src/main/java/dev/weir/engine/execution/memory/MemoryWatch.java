package dev.weir.engine.execution.memory;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A running statement as the {@link MemoryGuard} sees it. When memory grows beyond the ceiling, the
 * guard cannot attribute the growth, so it suspects every statement and interrupts the queries. A
 * query that then stops is no longer suspected; a function that is still allocating ignores the
 * interrupt. Thread-safe.
 */
public final class MemoryWatch implements AutoCloseable {
  private final Consumer<MemoryWatch> onClose;
  private final Consumer<Boolean> onSuspicion;
  private @Nullable Runnable interrupt;
  private BooleanSupplier hasOutput = () -> false;
  private volatile boolean interrupted;
  private boolean suspected;
  private boolean closed;

  MemoryWatch(Consumer<MemoryWatch> onClose, Consumer<Boolean> onSuspicion) {
    this.onClose = onClose;
    this.onSuspicion = onSuspicion;
  }

  /**
   * Lets the guard interrupt the statement. The callbacks must not block.
   *
   * @param hasOutput whether rows have been sent, in which case the statement cannot run again and
   *     is interrupted only as a last resort
   */
  public synchronized void permitInterrupt(Runnable interrupt, BooleanSupplier hasOutput) {
    this.interrupt = interrupt;
    this.hasOutput = hasOutput;
  }

  /** Returns whether the guard has interrupted the statement. */
  public boolean isInterrupted() {
    return interrupted;
  }

  /** Returns whether the statement has ignored an interrupt since memory became short. */
  synchronized boolean explainsGrowth() {
    return interrupted && suspected;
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
    suspect(!explained);
    interrupted = interrupt != null && !explained && !(first && hasOutput.getAsBoolean());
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
