package dev.weir.contracts.error;

import org.jspecify.annotations.Nullable;

/**
 * A failure with an error code, a message and an optional hint. This is the only exception that
 * crosses component boundaries. Immutable.
 */
public final class WeirException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final @Nullable String hint;
  private final @Nullable SourcePosition position;

  public WeirException(ErrorCode code, String message) {
    this(code, message, null, null, null);
  }

  public WeirException(ErrorCode code, String message, @Nullable String hint) {
    this(code, message, hint, null, null);
  }

  public WeirException(
      ErrorCode code, String message, @Nullable String hint, @Nullable Throwable cause) {
    this(code, message, hint, null, cause);
  }

  /**
   * Creates an exception.
   *
   * @param code the kind of failure
   * @param message description of the failure that names the objects involved; must not contain
   *     secrets
   * @param hint suggested next step for the caller; may be null
   * @param position position in the statement; null if the failure has none
   * @param cause may be null
   */
  public WeirException(
      ErrorCode code,
      String message,
      @Nullable String hint,
      @Nullable SourcePosition position,
      @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
    this.hint = hint;
    this.position = position;
  }

  /** Restores the thread's interrupt status and returns a CANCELLED error. */
  public static WeirException interrupted(String message, InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new WeirException(ErrorCode.CANCELLED, message, null, cause);
  }

  public ErrorCode code() {
    return code;
  }

  public @Nullable String hint() {
    return hint;
  }

  public @Nullable SourcePosition position() {
    return position;
  }
}
