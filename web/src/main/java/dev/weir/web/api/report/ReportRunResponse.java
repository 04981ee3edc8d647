package dev.weir.web.api.report;

import dev.weir.database.report.ReportRun;
import org.jspecify.annotations.Nullable;

/**
 * One run of a report.
 *
 * @param job ID of the job that ran the report
 * @param state the outcome; {@code QUIET} if the report's condition did not trigger delivery
 * @param alerting whether the condition was met; null if there is no condition or it was not
 *     evaluated
 * @param sent number of recipients to which the report was delivered
 * @param message human-readable outcome
 */
public record ReportRunResponse(
    String job,
    ReportRun.State state,
    long startedEpochMillis,
    long endedEpochMillis,
    @Nullable Boolean alerting,
    int sent,
    String message) {

  /** Converts a stored run to its API representation. */
  public static ReportRunResponse of(ReportRun run) {
    return new ReportRunResponse(
        run.job(),
        run.state(),
        run.startedEpochMillis(),
        run.endedEpochMillis(),
        run.alerting(),
        run.sent(),
        run.message());
  }
}
