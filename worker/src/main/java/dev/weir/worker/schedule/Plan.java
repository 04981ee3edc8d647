package dev.weir.worker.schedule;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.schedule.Timetable;
import dev.weir.database.ContentKey;
import dev.weir.database.StoredContent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a stored object runs by itself.
 *
 * @param key names it
 * @param version that this was read from
 * @param authorId the user who last changed it
 * @param label for people, {@code Notebook default/by-hour}
 * @param definition the schedule as text: another one is another schedule
 * @param timetable null: not by the clock
 * @param after tables whose new snapshot sets it off
 */
record Plan(
    ContentKey key,
    long version,
    String authorId,
    String label,
    String definition,
    @Nullable Timetable timetable,
    List<String> after) {
  private static final Logger LOG = LoggerFactory.getLogger(Plan.class);

  // A newer version may have stored more.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  /**
   * What the resource says; one that makes no sense, as releases before this one took, never runs.
   */
  static Plan of(StoredContent stored) {
    try {
      JsonNode resource = JSON.readTree(stored.resource());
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
      if (resource.at("/spec/suspend").asBoolean()) {
        return new Plan(
            stored.key(),
            stored.version(),
            stored.summary().authorship().userIds().getFirst(),
            label,
            "",
            null,
            List.of());
      }
      return new Plan(
          stored.key(),
          stored.version(),
          stored.summary().authorship().userIds().getFirst(),
          label,
          schedule.isMissingNode() && after.isEmpty() ? "" : schedule + " after " + after,
          schedule.isObject() ? timetable(JSON.treeToValue(schedule, Schedule.class), label) : null,
          after);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored resource is not JSON", e);
    }
  }

  private static @Nullable Timetable timetable(Schedule schedule, String label) {
    try {
      return Timetable.of(schedule);
    } catch (WeirException e) {
      LOG.warn("{} never runs: its schedule is wrong: {}", label, e.getMessage());
      return null;
    }
  }

  /** Whether it ever runs by itself. */
  boolean isScheduled() {
    return timetable != null || !after.isEmpty();
  }

  /** When it is due next by the clock, in milliseconds since 1970; null: never. */
  @Nullable Long nextAfter(Instant now) {
    return timetable == null ? null : timetable.next(now).map(Instant::toEpochMilli).orElse(null);
  }
}
