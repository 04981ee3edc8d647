package dev.weir.apply.status;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Hints;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.condition.Reason;

/**
 * Maps a failure to a condition reason and decides whether to retry. Uses only the error code,
 * never the message.
 */
public final class FailureClassifier {

  private FailureClassifier() {}

  public static Reason reason(ErrorCode code) {
    return switch (code) {
      case INVALID_RESOURCE -> Reason.INVALID_SPEC;
      case SYNTAX_ERROR, COLUMN_NOT_FOUND, TYPE_MISMATCH, FUNCTION_NOT_ALLOWED, CYCLIC_VIEW ->
          Reason.QUERY_INVALID;
      case STATEMENT_NOT_SUPPORTED -> Reason.NOT_YET_SUPPORTED;
      case TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND -> Reason.TABLE_NOT_FOUND;
      case PERMISSION_DENIED, UNAUTHENTICATED -> Reason.PERMISSION_DENIED;
      case UNAVAILABLE,
          QUEUE_FULL,
          BUDGET_EXCEEDED,
          DEADLINE_EXCEEDED,
          CANCELLED,
          COMMIT_STATE_UNKNOWN ->
          Reason.UNAVAILABLE;
      case COMMIT_CONFLICT -> Reason.CONFLICT;
      default -> Reason.APPLY_FAILED;
    };
  }

  /** Returns whether the reason means that the spec is invalid and must be changed. */
  public static boolean rejectsSpec(Reason reason) {
    return switch (reason) {
      case INVALID_SPEC, QUERY_INVALID, INCOMPATIBLE_CHANGE -> true;
      default -> false;
    };
  }

  /**
   * Returns whether a later retry may succeed. For example, a missing table may still be created.
   */
  public static boolean isRetryable(ErrorCode code) {
    return switch (reason(code)) {
      // INVALID_SPEC is retryable because the web service reports all problems of a dashboard as
      // one error, and one of them may be a table that does not exist yet.
      case UNAVAILABLE, CONFLICT, TABLE_NOT_FOUND, INVALID_SPEC -> true;
      default -> false;
    };
  }

  public static String message(WeirException failure) {
    return Hints.append(String.valueOf(failure.getMessage()), failure.hint());
  }
}
