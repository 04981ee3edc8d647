package dev.weir.storage.iceberg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which snapshots contain the rows of each load, by their sequence numbers. A load's record
 * ends in the number from which it holds. When its rows are removed, its range moves to another
 * property, from which RESTORE TABLE can bring it back. Stateless.
 */
public final class LoadHistory {
  /** The prefix of the table properties that record loads; the load ID follows it. */
  public static final String PREFIX = "weir.loaded.";

  /** Maximum number of load IDs per table, because every commit rewrites all properties. */
  public static final int RECORDS_MAX = 2_000;

  /** The prefix of the properties with former ranges, such as {@code 3-7,9-9}. The ID follows. */
  private static final String FORMER = "weir.unloaded.";

  private static final String RESTORED = "restored@";
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");
  private static final Pattern START = Pattern.compile("@([0-9]{1,18})$");

  private record Range(long first, long last) {
    boolean contains(long sequence) {
      return first <= sequence && sequence <= last;
    }
  }

  private LoadHistory() {}

  /** Returns the value of a record that holds from the table's current snapshot on. */
  public static String startingNow(String value, Table table) {
    Snapshot current = table.currentSnapshot();
    return START.matcher(value).replaceAll("")
        + "@"
        + (current == null ? 0 : current.sequenceNumber());
  }

  /** Returns the records that a later version has added or renewed since {@code base}. */
  public static Map<String, String> recordedSince(TableMetadata base, Map<String, String> later) {
    return later.entrySet().stream()
        .filter(load -> load.getKey().startsWith(PREFIX))
        .filter(
            load ->
                startOf(load.getValue()) == 0 || load.getValue().startsWith(RESTORED)
                    ? !base.properties().containsKey(load.getKey())
                    : startOf(load.getValue()) > base.lastSequenceNumber())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Renumbers the ranges that a transaction has ended, because it commits after {@code live}.
   *
   * @param merged the properties of {@code live} with the transaction's changes
   * @param changed the names of the properties that the transaction has changed
   */
  public static void rebase(TableMetadata live, Set<String> changed, Map<String, String> merged) {
    long oldest = oldestSequence(live);
    for (String name : changed) {
      if (name.startsWith(FORMER) && merged.containsKey(name)) {
        String load = PREFIX + name.substring(FORMER.length());
        List<Range> ranges = new ArrayList<>(parse(live.property(name, "")));
        if (changed.contains(load) && live.properties().get(load) instanceof String value) {
          ranges.add(new Range(startOf(value), live.lastSequenceNumber()));
        }
        ranges.removeIf(range -> range.last() < Math.max(oldest, range.first()));
        merged.put(name, format(ranges));
      }
    }
  }

  /**
   * Changes the properties of a later version to record the loads as an earlier version did.
   *
   * @param current the earlier version's snapshot; null if it had none
   * @param lastSequence the earlier version's last sequence number
   */
  static void rewind(
      @Nullable Snapshot current, long lastSequence, Map<String, String> properties) {
    long sequence = current == null ? 0 : current.sequenceNumber();
    properties
        .entrySet()
        .removeIf(load -> load.getKey().startsWith(PREFIX) && startOf(load.getValue()) > sequence);
    for (Map.Entry<String, String> former : Map.copyOf(properties).entrySet()) {
      String name = former.getKey();
      if (!name.startsWith(FORMER) || former.getValue().isEmpty()) {
        continue;
      }
      List<Range> ranges = new ArrayList<>();
      for (Range range : parse(former.getValue())) {
        if (current != null && range.contains(sequence)) {
          properties.putIfAbsent(
              PREFIX + name.substring(FORMER.length()), RESTORED + (lastSequence + 1));
        }
        if (range.first() <= lastSequence) {
          ranges.add(new Range(range.first(), Math.min(range.last(), lastSequence)));
        }
      }
      properties.compute(name, (_, _) -> ranges.isEmpty() ? null : format(ranges));
    }
  }

  /** Changes {@code properties} to record exactly the loads of a snapshot. */
  public static void returnTo(long sequence, TableMetadata table, Map<String, String> properties) {
    Map<String, List<Range>> former = new HashMap<>();
    table
        .properties()
        .forEach(
            (name, value) -> {
              if (name.startsWith(FORMER)) {
                former
                    .computeIfAbsent(name.substring(FORMER.length()), id -> new ArrayList<>())
                    .addAll(parse(value));
                properties.remove(name);
              } else if (name.startsWith(PREFIX) && startOf(value) > sequence) {
                former
                    .computeIfAbsent(name.substring(PREFIX.length()), id -> new ArrayList<>())
                    .add(new Range(startOf(value), table.lastSequenceNumber()));
                properties.remove(name);
              }
            });
    former.forEach(
        (id, ranges) -> {
          if (ranges.stream().anyMatch(range -> range.contains(sequence))) {
            properties.putIfAbsent(PREFIX + id, RESTORED + (table.lastSequenceNumber() + 1));
          }
        });
    store(former, table, properties);
  }

  /** Stores the newest ranges that still have a snapshot. */
  private static void store(
      Map<String, List<Range>> former, TableMetadata table, Map<String, String> properties) {
    long oldest = oldestSequence(table);
    former
        .values()
        .forEach(
            ranges -> ranges.removeIf(range -> range.last() < Math.max(oldest, range.first())));
    // A Table resource loads each of its files only once, so it needs the ID even without a range.
    boolean managed = !table.property("weir.managed", "").isEmpty();
    former.entrySet().stream()
        .filter(load -> managed || !load.getValue().isEmpty())
        .sorted(
            Comparator.comparingLong(
                load -> -load.getValue().stream().mapToLong(Range::last).max().orElse(0)))
        .limit(RECORDS_MAX)
        .forEach(load -> properties.put(FORMER + load.getKey(), format(load.getValue())));
  }

  private static long oldestSequence(TableMetadata table) {
    return table.snapshots().stream().mapToLong(Snapshot::sequenceNumber).min().orElse(0);
  }

  /** A record without a number counts as part of every snapshot. */
  private static long startOf(String value) {
    Matcher start = START.matcher(value);
    return start.find() ? Long.parseLong(start.group(1)) : 0;
  }

  private static List<Range> parse(String ranges) {
    return RANGE
        .matcher(ranges)
        .results()
        .map(range -> new Range(Long.parseLong(range.group(1)), Long.parseLong(range.group(2))))
        .toList();
  }

  private static String format(List<Range> ranges) {
    return ranges.stream()
        .map(range -> range.first() + "-" + range.last())
        .collect(Collectors.joining(","));
  }
}
