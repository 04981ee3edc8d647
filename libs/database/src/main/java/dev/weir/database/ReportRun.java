package dev.weir.database;

import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * One run of a report.
 *
 * @param tenant of the report
 * @param slug of the report
 * @param job that did it
 * @param state what became of it
 * @param startedEpochMillis when it began
 * @param endedEpochMillis when it ended
 * @param alerting whether its condition held; null: it has none, or it was not found out
 * @param sent to so many recipients
 * @param message for people, cut to {@link #MESSAGE_MAX} characters
 * @param access the permissions behind {@code message} and {@code alerting}; null if unknown
 */
public record ReportRun(
    String tenant,
    String slug,
    String job,
    State state,
    long startedEpochMillis,
    long endedEpochMillis,
    @Nullable Boolean alerting,
    int sent,
    String message,
    @Nullable OutputAccess access) {

  /** What is kept of a message. */
  public static final int MESSAGE_MAX = 2_000;

  /** What became of a run. */
  public enum State {
    /** Everybody got it. */
    SENT,
    /** Its condition did not ask for it. */
    QUIET,
    /** Somebody did not get it. */
    FAILED
  }
}
