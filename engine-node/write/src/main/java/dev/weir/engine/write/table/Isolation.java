package dev.weir.engine.write.table;

import dev.weir.engine.analyzer.refresh.RowHistory;
import dev.weir.engine.session.QueryContext;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.jspecify.annotations.Nullable;

/** The concurrent commits that invalidate a write. */
public enum Isolation {
  /** Those that change the rows or add the keys that it writes. */
  SNAPSHOT,
  /** Those that change any row of its table. */
  SERIALIZABLE;

  /** Marks the snapshot of a serializable write in a transaction, for COMMIT to validate. */
  private static final String SUMMARY = "weir.isolation-level";

  private static final List<String> PROPERTIES =
      List.of(
          TableProperties.DELETE_ISOLATION_LEVEL,
          TableProperties.UPDATE_ISOLATION_LEVEL,
          TableProperties.MERGE_ISOLATION_LEVEL);

  /** Returns the level of a write that does or does not depend on other rows of its table. */
  public static Isolation of(boolean readsOtherRows) {
    return readsOtherRows ? SERIALIZABLE : SNAPSHOT;
  }

  /** Returns the level that a table property selects, or else this level. */
  public Isolation overriddenBy(Table table, String property) {
    String level = table.properties().get(property);
    return level == null ? this : of(!level.equalsIgnoreCase(SNAPSHOT.name()));
  }

  /** Throws BAD_REQUEST for an isolation property that would have no effect. */
  static void requireValid(String property, String value) {
    boolean known =
        PROPERTIES.contains(property)
            && Stream.of(values()).anyMatch(level -> level.name().equalsIgnoreCase(value));
    if (!known && property.matches(".*\\.isolation[-_.]level")) {
      throw TableOptions.invalidValue(
          property,
          value,
          "Specify 'serializable' or 'snapshot' for one of " + String.join(", ", PROPERTIES) + ".");
    }
  }

  /**
   * Checks a write against the table's current snapshot.
   *
   * @param read the snapshot that the write has read, or an earlier one
   * @throws RowConflictException if it must run again
   */
  public void validate(@Nullable Snapshot read, Table table) {
    if (this == SERIALIZABLE
        && !RowHistory.between(
                table.name(),
                ((HasTableOperations) table).operations().current(),
                RowHistory.idOf(read),
                RowHistory.idOf(table.currentSnapshot()),
                table.io())
            .isEmpty()) {
      throw new RowConflictException("changed the rows that the statement read");
    }
  }

  public void recordIn(SnapshotUpdate<?> update, QueryContext context) {
    if (this == SERIALIZABLE && context.caller().inTransaction()) {
      update.set(SUMMARY, "serializable");
    }
  }

  /** Returns whether a serializable write of a transaction created the snapshot. */
  public static boolean isSerializable(Snapshot snapshot) {
    return snapshot.summary().containsKey(SUMMARY);
  }
}
