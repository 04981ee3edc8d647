package dev.weir.engine.stream.log;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.LogError;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.engine.write.table.CommitFailures;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The reason why an attempt to apply a log failed, as its status reports it. */
record ApplyFailure(ErrorCode code, String message, @Nullable String hint) {
  private static final int MESSAGE_LENGTH_MAX = 2_000;

  static ApplyFailure of(RuntimeException failure) {
    WeirException known = CommitFailures.of(failure, "apply streamed rows");
    return new ApplyFailure(known.code(), String.valueOf(known.getMessage()), known.hint());
  }

  /** Returns whether fewer rows, or other rows, might be applied. */
  boolean mayDependOnRows() {
    return switch (code) {
      case UNAVAILABLE,
          QUEUE_FULL,
          DEADLINE_EXCEEDED,
          CANCELLED,
          COMMIT_CONFLICT,
          COMMIT_STATE_UNKNOWN,
          TABLE_NOT_FOUND,
          RESOURCE_NOT_FOUND ->
          false;
      default -> true;
    };
  }

  /**
   * @param firstRecordOnly whether the attempt applied only the first record of the backlog
   */
  LogError toError(LogStatus log, boolean firstRecordOnly) {
    String cause = Excerpts.of(message, MESSAGE_LENGTH_MAX);
    String next = Objects.requireNonNullElse(hint, "");
    if (firstRecordOnly && mayDependOnRows()) {
      long sequence = log.getApplied().getSequence() + 1;
      cause = "cannot apply record " + sequence + ": " + cause;
      next +=
          " If the record cannot be recovered, DISCARD RECORD %d FROM %s drops its rows."
              .formatted(sequence, LogApplier.nameOf(log.getTable()));
    }
    return LogError.newBuilder()
        .setCode(code.name())
        .setMessage(cause)
        .setHint(next.strip())
        .build();
  }
}
