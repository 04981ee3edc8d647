package dev.weir.engine.analyzer.metadata;

import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * The logical types that columns had before their table was replaced. A replacement retains the
 * field ID of each column name, so it records a changed type together with the last sequence number
 * to which that type applies. Stateless.
 */
public final class ColumnTypeHistory {
  public static final String PREFIX = "weir.former-type.";

  /** A property's name, with the field ID and the sequence number. */
  private static final Pattern NAME =
      Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,9})\\.(\\d{1,18})");

  private ColumnTypeHistory() {}

  /** Returns the types that the columns had in a snapshot. */
  public static ColumnTypes at(Snapshot snapshot, Schema schema, Map<String, String> properties) {
    Map<String, String> then = new HashMap<>(properties);
    listFormer(properties)
        .filter(name -> sequenceOf(name) >= snapshot.sequenceNumber())
        .sorted(Comparator.comparingLong(ColumnTypeHistory::sequenceOf).reversed())
        .forEachOrdered(
            name ->
                then.put(
                    ColumnTypes.PREFIX + name.group(1), properties.getOrDefault(name.group(), "")));
    return ColumnTypes.of(schema, then);
  }

  /**
   * Renumbers the type changes of a transaction, because it commits after {@code live}.
   *
   * @param merged the properties of {@code live} with the transaction's changes
   */
  public static void rebase(TableMetadata live, Map<String, String> merged) {
    List<Matcher> staged =
        listFormer(merged).filter(name -> !live.properties().containsKey(name.group())).toList();
    staged.forEach(name -> merged.remove(name.group()));
    for (Matcher name : staged) {
      merged.putIfAbsent(
          PREFIX + name.group(1) + "." + live.lastSequenceNumber(),
          live.property(ColumnTypes.PREFIX + name.group(1), ""));
    }
  }

  /**
   * Sets the types in a transaction that replaces a table.
   *
   * @param types the new types, by the position of their columns from 1
   */
  public static void replace(Transaction replace, TableMetadata base, ColumnTypes types) {
    Map<String, String> set = new HashMap<>();
    List<String> removed = new ArrayList<>();
    int position = 0;
    for (NestedField column : replace.table().schema().columns()) {
      LogicalType type = types.byFieldId().get(++position);
      String property = ColumnTypes.PREFIX + column.fieldId();
      String before = base.properties().getOrDefault(property, "");
      if (before.equals(type == null ? "" : type.name())) {
        continue;
      }
      if (type == null) {
        removed.add(property);
      } else {
        set.put(property, type.name());
      }
      // After a replacement without a snapshot, the entry of the type before it exists already.
      String former = PREFIX + column.fieldId() + "." + base.lastSequenceNumber();
      set.put(former, base.properties().getOrDefault(former, before));
    }
    if (set.isEmpty()) {
      return;
    }
    long oldest = base.snapshots().stream().mapToLong(Snapshot::sequenceNumber).min().orElse(0);
    listFormer(base.properties())
        .filter(name -> sequenceOf(name) < oldest)
        .forEach(name -> removed.add(name.group()));
    UpdateProperties update = replace.updateProperties();
    removed.forEach(update::remove);
    set.forEach(update::set);
    update.commit();
  }

  /** Changes the type of a column that retains its field ID and its stored values. */
  public static void change(Transaction change, NestedField column, @Nullable LogicalType type) {
    long last = 0;
    for (Snapshot snapshot : change.table().snapshots()) {
      last = Math.max(last, snapshot.sequenceNumber());
    }
    Map<String, String> properties = change.table().properties();
    String property = ColumnTypes.PREFIX + column.fieldId();
    String former = PREFIX + column.fieldId() + "." + last;
    UpdateProperties update =
        change
            .updateProperties()
            .set(former, properties.getOrDefault(former, properties.getOrDefault(property, "")));
    (type == null ? update.remove(property) : update.set(property, type.name())).commit();
  }

  private static Stream<Matcher> listFormer(Map<String, String> properties) {
    return properties.keySet().stream().map(NAME::matcher).filter(Matcher::matches);
  }

  private static long sequenceOf(Matcher name) {
    return Long.parseLong(name.group(2));
  }
}
