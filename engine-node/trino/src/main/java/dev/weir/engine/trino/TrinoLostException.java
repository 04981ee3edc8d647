package dev.weir.engine.trino;

import org.jspecify.annotations.Nullable;

/** Signals that a query failed because of a Trino node rather than because of its statement. */
public final class TrinoLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean accepted;

  TrinoLostException(String message, boolean accepted, @Nullable Throwable cause) {
    super(message, cause);
    this.accepted = accepted;
  }

  /** Returns false if the coordinator was not reached, so that the query never started. */
  public boolean accepted() {
    return accepted;
  }
}
