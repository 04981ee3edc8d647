package dev.weir.engine.write.commit;

import dev.weir.contracts.error.WeirException;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.TableMetadata;

/**
 * Decides which tombstones count after TRUNCATE and RESTORE TABLE. A tombstone has the sequence
 * number of its snapshot, and a table property lists the times that the table returned to an
 * earlier number. No file changes, so a restore can be undone. Stateless.
 */
public final class TombstoneHistory {
  /** The table property that lists the returns, oldest first. */
  public static final String PROPERTY = "weir.stream.restores";

  private static final int RETURNS_MAX = 200;
  private static final Pattern RETURN =
      Pattern.compile("([0-9]{1,18})>(-?[0-9]{1,18})@([0-9]{1,18})(?:~([0-9]{1,18}))?");

  /**
   * @param from the table's last sequence number at the time
   * @param expiresMillis when the last tombstone of that time expires
   * @param last the last number that it undoes; below {@code from} if a transaction did not see the
   *     later snapshots
   */
  private record Return(long from, long to, long expiresMillis, long last) {
    Return(long from, long to, long expiresMillis) {
      this(from, to, expiresMillis, from);
    }

    String format() {
      return from + ">" + to + "@" + expiresMillis + (last == from ? "" : "~" + last);
    }
  }

  private TombstoneHistory() {}

  /** Records a return in {@code properties}, if the table has tombstones. */
  static void returnTo(long sequence, TableMetadata table, Map<String, String> properties) {
    List<Return> returns = new ArrayList<>(parse(properties));
    returns.add(new Return(table.lastSequenceNumber(), sequence, lastExpiry(properties)));
    store(returns, properties);
  }

  /**
   * Renumbers the truncations of a transaction that commits after {@code live}. They cover the
   * tombstones of {@code base}; concurrent tombstones remain, as concurrent rows do.
   *
   * @param merged the properties of {@code live} with the transaction's changes
   */
  static void rebase(TableMetadata base, TableMetadata live, Map<String, String> merged) {
    List<Return> staged = parse(merged);
    List<Return> returns = new ArrayList<>(parse(live.properties()));
    if (!staged.isEmpty()) {
      returns.add(
          new Return(
              live.lastSequenceNumber(),
              RowState.EMPTY,
              staged.getLast().expiresMillis(),
              base.lastSequenceNumber()));
    }
    store(returns, merged);
  }

  private static void store(List<Return> returns, Map<String, String> properties) {
    returns.removeIf(each -> each.expiresMillis() <= System.currentTimeMillis());
    if (returns.size() > RETURNS_MAX) {
      // Forget the oldest tombstones instead of reviving those that were undone.
      returns.removeFirst();
      returns.set(
          0,
          new Return(
              returns.getFirst().from(), RowState.EMPTY, returns.getFirst().expiresMillis()));
    }
    properties.remove(PROPERTY);
    if (!returns.isEmpty()) {
      properties.put(
          PROPERTY, returns.stream().map(Return::format).collect(Collectors.joining(",")));
    }
  }

  private static long lastExpiry(Map<String, String> properties) {
    try {
      return StreamStateFiles.of(properties).tombstones().stream()
          .mapToLong(StreamStateFiles.Entry::expires)
          .max()
          .orElse(0);
    } catch (WeirException invalid) {
      return 0;
    }
  }

  /**
   * Returns a SQL predicate for the tombstones that count. A tombstone without a sequence number
   * counts until a return skips a snapshot.
   */
  public static String counts(Map<String, String> properties, String sequenceColumn) {
    StringBuilder predicate = new StringBuilder("true");
    long position = Long.MAX_VALUE;
    for (Return each : parse(properties).reversed()) {
      if (each.from() < position) {
        position = each.last() == each.from() ? each.to() : position;
        if (each.to() < each.last()) {
          predicate.append(
              " AND %s NOT BETWEEN %s AND %s"
                  .formatted(sequenceColumn, each.to() + 1, each.last()));
        }
      }
    }
    return predicate.toString();
  }

  private static List<Return> parse(Map<String, String> properties) {
    return RETURN
        .matcher(properties.getOrDefault(PROPERTY, ""))
        .results()
        .map(
            each ->
                new Return(
                    Long.parseLong(each.group(1)),
                    Long.parseLong(each.group(2)),
                    Long.parseLong(each.group(3)),
                    Long.parseLong(each.group(each.group(4) == null ? 1 : 4))))
        .toList();
  }
}
