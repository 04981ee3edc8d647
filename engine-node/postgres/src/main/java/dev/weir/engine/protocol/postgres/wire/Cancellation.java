package dev.weir.engine.protocol.postgres.wire;

import org.jspecify.annotations.Nullable;

/** A request to stop a client's current work, which may come at any time. Thread-safe. */
public final class Cancellation {
  private volatile boolean cancelled;
  private @Nullable Runnable action;

  /** Sets the action that stops the current step, and runs it if already cancelled. */
  public void onCancel(Runnable stop) {
    synchronized (this) {
      action = stop;
    }
    if (cancelled) {
      stop.run();
    }
  }

  public void cancel() {
    cancelled = true;
    Runnable stop;
    synchronized (this) {
      stop = action;
    }
    if (stop != null) {
      stop.run();
    }
  }

  /**
   * Throws if cancelled.
   *
   * @throws PgException QUERY_CANCELED
   */
  public void check() {
    if (cancelled) {
      throw new PgException(
          SqlState.QUERY_CANCELED, "canceling statement due to user request", null);
    }
  }
}
