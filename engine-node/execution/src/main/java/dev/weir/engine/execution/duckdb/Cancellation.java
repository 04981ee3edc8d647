package dev.weir.engine.execution.duckdb;

/** Cancels an operation that runs several DuckDB sessions, one at a time. */
public interface Cancellation {
  /**
   * Registers the running session, and then acts like {@link #check}.
   *
   * @param cancel cancels the session; may be called repeatedly and from any thread
   */
  void enterSession(Runnable cancel);

  /** Unregisters the running session. */
  void leaveSession();

  /** Throws the reason for the cancellation, if there is one. */
  void check();
}
