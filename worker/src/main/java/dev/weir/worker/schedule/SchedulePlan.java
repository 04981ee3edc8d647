package dev.weir.worker.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.DraftMark;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.crds.schedule.Schedule;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schedule and table triggers of a stored notebook or report.
 *
 * @param id the object's ID
 * @param authorId the user who last changed the object
 * @param label human-readable name, such as {@code Notebook default/by-hour}
 * @param definition the schedule and triggers as a string, used to detect changes
 * @param timetable the time-based schedule, or null
 * @param after tables whose new snapshots trigger a run
 */
record SchedulePlan(
    ContentKey key,
    String id,
    String authorId,
    String label,
    String definition,
    @Nullable CronSchedule timetable,
    List<String> after) {
  private static final Logger LOG = LoggerFactory.getLogger(SchedulePlan.class);

  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  /**
   * Reads the plan from a resource. An invalid schedule, which older releases accepted, never
   * fires.
   */
  static SchedulePlan of(StoredContent stored) {
    JsonNode resource = InternalJson.readTree(JSON, stored.resource());
    JsonNode metadata = resource.path("metadata");
    String label =
        resource.path("kind").asText()
            + " "
            + metadata.path("namespace").asText()
            + "/"
            + metadata.path("name").asText();
    JsonNode schedule = resource.at("/spec/schedule");
    List<String> after = new ArrayList<>();
    resource.at("/spec/after").forEach(table -> after.add(table.asText()));
    if (resource.at("/spec/suspend").asBoolean() || DraftMark.isDraft(resource)) {
      return new SchedulePlan(
          stored.key(),
          stored.summary().id(),
          stored.summary().authorship().userIds().getFirst(),
          label,
          "",
          null,
          List.of());
    }
    return new SchedulePlan(
        stored.key(),
        stored.summary().id(),
        stored.summary().authorship().userIds().getFirst(),
        label,
        schedule.isMissingNode() && after.isEmpty() ? "" : schedule + " after " + after,
        schedule.isObject()
            ? timetable(InternalJson.read(JSON, schedule, Schedule.class), label)
            : null,
        after);
  }

  private static @Nullable CronSchedule timetable(Schedule schedule, String label) {
    try {
      return CronSchedule.of(schedule);
    } catch (WeirException e) {
      LOG.warn("{} will not run because its schedule is invalid: {}", label, e.getMessage());
      return null;
    }
  }

  /** Returns whether the object has a schedule or a table trigger. */
  boolean isScheduled() {
    return timetable != null || !after.isEmpty();
  }

  /** Returns the next scheduled time in epoch milliseconds, or null if there is none. */
  @Nullable Long nextAfter(Instant now) {
    return timetable == null ? null : timetable.next(now).map(Instant::toEpochMilli).orElse(null);
  }
}
