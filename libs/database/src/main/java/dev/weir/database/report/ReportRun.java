package dev.weir.database.report;

import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * One run of a report.
 *
 * @param tenant the report's tenant
 * @param slug the report's slug
 * @param job ID of the job that ran it
 * @param state the outcome
 * @param startedEpochMillis start time
 * @param endedEpochMillis end time
 * @param alerting whether the alert condition held; null if there is no condition or it was not
 *     evaluated
 * @param sent number of recipients that received the report
 * @param message description of the outcome, truncated to {@link #MESSAGE_MAX} characters
 * @param access the permissions with which {@code message} and {@code alerting} were produced; null
 *     if unknown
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

  /** Maximum stored length of a message. */
  public static final int MESSAGE_MAX = 2_000;

  /** The outcome of a run. */
  public enum State {
    /** All recipients received the report. */
    SENT,
    /** The report was not sent because its alert condition did not trigger. */
    QUIET,
    /** At least one recipient did not receive the report. */
    FAILED
  }
}
