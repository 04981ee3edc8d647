package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.ChangedObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when each dynamic table is checked, without I/O. Tables are identified by their
 * definitions' IDs, and times are non-negative milliseconds of a monotonic clock. Thread-safe.
 */
final class CheckSchedule {
  /**
   * In case a change is missed, the table with the oldest check is checked at this interval. The
   * cost is therefore the same for any number of tables.
   */
  static final Duration FALLBACK_INTERVAL = Duration.ofSeconds(30);

  /** Beyond this number of notifications during one check, any object counts as changed. */
  static final int DEFERRED_MAX = 100;

  private static final long NEVER = Long.MAX_VALUE;

  private final Map<String, Entry> tables = new HashMap<>();
  private long fallbackMillis = FALLBACK_INTERVAL.toMillis();

  private static final class Entry {
    private final ChangedObject definition;

    /** The changes during the running check, whose inputs are not known until it ends. */
    private final List<MetaChanges> deferred = new ArrayList<>();

    private NextCheck next = NextCheck.after(Duration.ZERO);
    private long checkedMillis;
    private long dueMillis;
    private boolean running;

    Entry(String id) {
      this.definition = MetaChanges.record(DynamicTableDefinition.KIND, id);
    }

    void changed(MetaChanges changes) {
      if (running) {
        if (deferred.size() == DEFERRED_MAX) {
          deferred.clear();
          deferred.add(MetaChanges.UNKNOWN);
        }
        deferred.add(changes);
      } else if (changes.objects().contains(definition)) {
        dueMillis = 0;
      } else if (next.isRequiredBy(changes)) {
        dueMillis = Math.min(dueMillis, checkedMillis + next.pause().toMillis());
      }
    }
  }

  /** Replaces the set of tables, and returns the removed ones. A new table is due at once. */
  synchronized List<String> replace(Set<String> ids) {
    List<String> removed = tables.keySet().stream().filter(id -> !ids.contains(id)).toList();
    removed.forEach(tables::remove);
    ids.forEach(id -> tables.computeIfAbsent(id, Entry::new));
    return removed;
  }

  synchronized void changed(MetaChanges changes) {
    tables.values().forEach(table -> table.changed(changes));
  }

  /** Returns the tables to check now. None is returned again before {@link #finished}. */
  synchronized List<String> takeDue(long nowMillis) {
    if (nowMillis >= fallbackMillis) {
      fallbackMillis = nowMillis + FALLBACK_INTERVAL.toMillis();
      tables.values().stream()
          .filter(table -> !table.running)
          .min(Comparator.comparingLong(table -> table.checkedMillis))
          .ifPresent(table -> table.changed(MetaChanges.UNKNOWN));
    }
    List<String> due = new ArrayList<>();
    tables.forEach(
        (id, table) -> {
          if (table.dueMillis <= nowMillis) {
            table.dueMillis = NEVER;
            table.running = true;
            due.add(id);
          }
        });
    return due;
  }

  /** Records the end of a check. Returns false if the table has been removed. */
  synchronized boolean finished(String id, NextCheck next, long nowMillis) {
    Entry table = tables.get(id);
    if (table == null) {
      return false;
    }
    table.running = false;
    table.next = next;
    table.checkedMillis = nowMillis;
    if (next.delay() != null) {
      table.dueMillis = nowMillis + Math.max(next.pause().toMillis(), next.delay().toMillis());
    }
    table.deferred.forEach(table::changed);
    table.deferred.clear();
    return true;
  }

  /** Returns the time until {@link #takeDue} must be called again, unless something changes. */
  synchronized Duration untilDue(long nowMillis) {
    long due =
        tables.values().stream()
            .mapToLong(table -> table.dueMillis)
            .reduce(fallbackMillis, Math::min);
    return Duration.ofMillis(Math.max(0, due - nowMillis));
  }
}
