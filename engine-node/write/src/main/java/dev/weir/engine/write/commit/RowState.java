package dev.weir.engine.write.commit;

import dev.weir.storage.iceberg.LoadHistory;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTransaction;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;

/** The table properties that describe a table's rows: its load IDs and tombstones. Stateless. */
public final class RowState {
  /** A sequence number before all snapshots. */
  static final long EMPTY = -1;

  private RowState() {}

  /**
   * Returns the table's properties after its rows return to the snapshot with a sequence number.
   */
  public static Map<String, String> at(TableMetadata table, long sequence) {
    Map<String, String> properties = new HashMap<>(table.properties());
    LoadHistory.returnTo(sequence, table, properties);
    TombstoneHistory.returnTo(sequence, table, properties);
    return properties;
  }

  /** Resets the state in a transaction that removes all rows. */
  public static void clear(Transaction change) {
    TableMetadata base = ((BaseTransaction) change).startMetadata();
    Map<String, String> cleared = at(base, EMPTY);
    update(change, cleared, changedNames(base.properties(), cleared));
  }

  /** Returns the properties that were added, changed or removed. */
  static Set<String> changedNames(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .collect(Collectors.toSet());
  }

  private static void update(Transaction change, Map<String, String> values, Set<String> names) {
    if (names.isEmpty()) {
      return;
    }
    UpdateProperties update = change.updateProperties();
    for (String name : names) {
      if (values.containsKey(name)) {
        update.set(name, values.get(name));
      } else {
        update.remove(name);
      }
    }
    update.commit();
  }
}
