package dev.weir.apply.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The last run of a report or notebook, as reflected in conditions. After a failed run the resource
 * is {@code Degraded} but stays {@code Ready}. Otherwise a deployment that waits for readiness
 * would block until the next successful run.
 *
 * @param time start time in RFC 3339 format; null before the first run
 * @param failed whether that run failed; if not, {@code error} prevents the next run
 * @param error the failure; null if the run succeeded or no further run is expected
 */
public record LastRun(@Nullable String time, boolean failed, @Nullable String error)
    implements Health {
  /**
   * Extracts the last run from a status.
   *
   * @param status the status that the web service reports
   * @param active whether further runs are expected
   */
  public static LastRun of(JsonNode status, boolean active) {
    return new LastRun(
        status.path("lastRunTime").textValue(),
        hasFailed(status),
        active ? status.path("lastError").textValue() : null);
  }

  public static boolean hasFailed(JsonNode status) {
    return status.path("lastRunState").asText().equals("Failed");
  }

  /**
   * Sets the {@code Ready} and {@code Degraded} conditions of an applied resource according to
   * whether its last run failed.
   */
  @Override
  public void addTo(Conditions conditions, String readyMessage) {
    if (error == null) {
      conditions
          .setTrue(ConditionType.READY, Reason.AS_SPECIFIED, readyMessage)
          .setFalse(ConditionType.DEGRADED, Reason.AS_SPECIFIED, "no run is failing");
      return;
    }
    conditions
        .setTrue(ConditionType.READY, Reason.RUN_FAILED, readyMessage)
        .setTrue(
            ConditionType.DEGRADED,
            Reason.RUN_FAILED,
            failed && time != null ? "the run at " + time + " failed: " + error : error);
  }
}
