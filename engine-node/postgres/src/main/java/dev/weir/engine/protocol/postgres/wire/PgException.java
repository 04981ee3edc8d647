package dev.weir.engine.protocol.postgres.wire;

import org.jspecify.annotations.Nullable;

/**
 * A failure that has a SQLSTATE but no equivalent among Weir's error codes. It does not leave the
 * PostgreSQL server: the client receives it as an ErrorResponse. Immutable.
 */
public final class PgException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final SqlState state;
  private final @Nullable String hint;

  /**
   * Creates an exception.
   *
   * @param hint the suggested next step; may be null
   */
  public PgException(SqlState state, String message, @Nullable String hint) {
    this(state, message, hint, null);
  }

  public PgException(
      SqlState state, String message, @Nullable String hint, @Nullable Throwable cause) {
    super(message, cause);
    this.state = state;
    this.hint = hint;
  }

  /** Returns the failure for a message that the protocol does not allow. */
  public static PgException protocolViolation(String message) {
    return new PgException(
        SqlState.PROTOCOL_VIOLATION,
        message,
        "Use a client of version 3 of the PostgreSQL protocol.");
  }

  public SqlState state() {
    return state;
  }

  public @Nullable String hint() {
    return hint;
  }
}
