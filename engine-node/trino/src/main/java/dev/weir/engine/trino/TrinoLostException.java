package dev.weir.engine.trino;

import java.time.Duration;

/** Signals that a query failed because of a Trino node rather than because of its statement. */
public final class TrinoLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean accepted;
  private final Duration retryDelay;

  TrinoLostException(String message, boolean accepted, Throwable cause) {
    super(message, cause);
    this.accepted = accepted;
    this.retryDelay = Duration.ZERO;
  }

  /** Reports a failure that the coordinator returned. */
  TrinoLostException(String message, Duration retryDelay) {
    super(message);
    this.accepted = true;
    this.retryDelay = retryDelay;
  }

  /** Returns how long another attempt would fail for the same reason. */
  public Duration retryDelay() {
    return retryDelay;
  }

  /** Returns false if the coordinator was not reached, so that the query never started. */
  public boolean accepted() {
    return accepted;
  }
}
