package dev.weir.engine.stream.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Set;

/** Creates and classifies the failures of Streams. */
public final class StreamErrors {
  private static final Set<ErrorCode> TRANSIENT =
      Set.of(
          ErrorCode.UNAVAILABLE,
          ErrorCode.DEADLINE_EXCEEDED,
          ErrorCode.QUEUE_FULL,
          ErrorCode.CANCELLED,
          ErrorCode.COMMIT_CONFLICT,
          ErrorCode.COMMIT_STATE_UNKNOWN);

  private StreamErrors() {}

  /** Returns whether a retry can succeed without any action by a user. */
  public static boolean isTransient(WeirException failure) {
    return TRANSIENT.contains(failure.code());
  }

  /** Returns the error for a source that can no longer continue from the stored offsets. */
  public static WeirException resyncRequired(String cause) {
    return new WeirException(
        ErrorCode.INVALID_RESOURCE,
        cause,
        "Set the Stream's resync field to a new value to read the source again from the start.");
  }

  static WeirException invalid(String message, String hint) {
    return new WeirException(ErrorCode.INVALID_RESOURCE, message, hint);
  }
}
