package dev.weir.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The last run of a report or notebook, as conditions show it. A failed run makes the resource
 * {@code Degraded} but leaves it {@code Ready}: only a later run can clear the failure, and a
 * deployment that waits for readiness must not wait for that.
 *
 * @param time when it started, as RFC 3339; null before the first run
 * @param error why it failed; null when it did not, or when no further run is expected
 */
public record LastRun(@Nullable String time, @Nullable String error) {
  /**
   * @param status as the web service reports it
   * @param active whether further runs are expected
   */
  public static LastRun of(JsonNode status, boolean active) {
    return new LastRun(
        status.path("lastRunTime").textValue(),
        active ? status.path("lastError").textValue() : null);
  }

  /** Sets {@code Degraded} and the reason of {@code Ready} for a resource that was applied. */
  public void addTo(Conditions conditions, String readyMessage) {
    if (error == null) {
      conditions
          .holds(ConditionType.READY, Reason.AS_SPECIFIED, readyMessage)
          .fails(ConditionType.DEGRADED, Reason.AS_SPECIFIED, "no run is failing");
      return;
    }
    conditions
        .holds(ConditionType.READY, Reason.RUN_FAILED, readyMessage)
        .holds(
            ConditionType.DEGRADED,
            Reason.RUN_FAILED,
            time == null ? error : "the run at " + time + " failed: " + error);
  }
}
