package dev.weir.worker.schedule;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.schedule.ScheduleRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Caches the schedules and table triggers of all notebooks and reports, and reloads those that have
 * changed. Not thread-safe.
 */
final class SchedulePlanCache {
  /**
   * The versions are compared one by one after this many loads, even if their summary is the same.
   */
  private static final int UNCHANGED_LOADS_MAX = 60;

  private final ScheduleRepository schedules;
  private final ContentRepository contents;
  private final Map<ContentKey, SchedulePlan> cached = new HashMap<>();
  private Map<ContentKey, String> cachedVersions = Map.of();
  private List<SchedulePlan> scheduled = List.of();
  private String cachedSummary = "";
  private int unchangedLoads;

  SchedulePlanCache(MetadataDatabase database) {
    this.schedules = new ScheduleRepository(database);
    this.contents = new ContentRepository(database);
  }

  /** Returns the current plans that have a schedule or a table trigger. */
  List<SchedulePlan> load() {
    String summary = schedules.summarizeVersions();
    if (!summary.equals(cachedSummary) || ++unchangedLoads > UNCHANGED_LOADS_MAX) {
      scheduled = reload();
      cachedSummary = summary;
      unchangedLoads = 0;
    }
    return scheduled;
  }

  private List<SchedulePlan> reload() {
    Map<ContentKey, String> versions = new HashMap<>(schedules.listVersions(ContentKind.NOTEBOOK));
    versions.putAll(schedules.listVersions(ContentKind.REPORT));
    cached.keySet().retainAll(versions.keySet());
    versions.forEach(
        (key, version) -> {
          if (!cached.containsKey(key) || !version.equals(cachedVersions.get(key))) {
            contents
                .find(key)
                .ifPresentOrElse(
                    stored -> cached.put(key, SchedulePlan.of(stored)), () -> cached.remove(key));
          }
        });
    cachedVersions = versions;
    return cached.values().stream().filter(SchedulePlan::isScheduled).toList();
  }
}
