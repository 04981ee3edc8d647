package dev.weir.engine.write.commit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;

/**
 * Tracks which snapshots contain the rows of each load, by their sequence numbers. A {@link
 * LoadRecord} ends in the number from which it holds. When its rows are removed, its range moves to
 * another property, from which RESTORE TABLE can bring it back. Stateless.
 */
public final class LoadHistory {
  /** The prefix of the properties with former ranges, such as {@code 3-7,9-9}. The ID follows. */
  private static final String FORMER = "weir.unloaded.";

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

  /**
   * Returns whether two later versions of {@code base} have each recorded a load with the same ID.
   * The properties of {@code base} cannot tell, because a rebuilt version has those of a later one.
   */
  public static boolean repeats(
      TableMetadata base, Map<String, String> staged, Map<String, String> live) {
    return staged.entrySet().stream()
        .filter(
            load -> load.getKey().startsWith(LoadRecord.PREFIX) && !predates(load.getValue(), base))
        .anyMatch(
            load ->
                live.get(load.getKey()) instanceof String other
                    && !other.equals(load.getValue())
                    && startOf(other) > base.lastSequenceNumber());
  }

  /** Returns whether a record is known to date from a version or from an earlier one. */
  public static boolean predates(String value, TableMetadata table) {
    long start = startOf(value);
    return start > 0 && start <= table.lastSequenceNumber();
  }

  /** Changes {@code properties} to record exactly the loads of a snapshot. */
  static void returnTo(long sequence, TableMetadata table, Map<String, String> properties) {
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
              } else if (name.startsWith(LoadRecord.PREFIX) && startOf(value) > sequence) {
                former
                    .computeIfAbsent(
                        name.substring(LoadRecord.PREFIX.length()), id -> new ArrayList<>())
                    .add(new Range(startOf(value), table.lastSequenceNumber()));
                properties.remove(name);
              }
            });
    former.forEach(
        (id, ranges) -> {
          if (ranges.stream().anyMatch(range -> range.contains(sequence))) {
            properties.putIfAbsent(
                LoadRecord.PREFIX + id, "restored@" + (table.lastSequenceNumber() + 1));
          }
        });
    store(former, table, properties);
  }

  /** Stores the newest ranges that still have a snapshot. */
  private static void store(
      Map<String, List<Range>> former, TableMetadata table, Map<String, String> properties) {
    long oldest = table.snapshots().stream().mapToLong(Snapshot::sequenceNumber).min().orElse(0);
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
        .limit(LoadRecord.RECORDS_MAX)
        .forEach(load -> properties.put(FORMER + load.getKey(), format(load.getValue())));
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
