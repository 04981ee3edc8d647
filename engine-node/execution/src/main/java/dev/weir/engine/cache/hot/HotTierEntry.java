package dev.weir.engine.cache.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.HotDatabase;
import dev.weir.engine.planner.HotScan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * The columns of one table snapshot that are in the hot tier. Only the final fields are
 * thread-safe.
 */
final class HotTierEntry {

  /** Identifies a hot tier entry by table UUID and snapshot ID. */
  record Key(String table, long snapshot) {
    static Key of(ResolvedTable table) {
      return new Key(table.metadata().uuid(), table.snapshot().snapshotId());
    }
  }

  /** A field ID is not enough, because a rollback frees it for a different column. */
  private record Column(String name, Type type, @Nullable Object initialDefault) {
    static Column of(NestedField field) {
      return new Column(field.name(), field.type(), field.initialDefault());
    }
  }

  private final Key key;
  private final HotDatabase database;
  private final Map<Integer, Column> columns = new HashMap<>();
  private final long sequenceNumber;
  private final long rows;
  private final long bytes;
  private int users;
  private boolean retired;
  private boolean refreshed;
  private long lastUsedNanos;

  HotTierEntry(
      Key key,
      HotDatabase database,
      List<NestedField> fields,
      long rows,
      long sequenceNumber,
      long bytes,
      long nowNanos) {
    this.key = key;
    this.database = database;
    fields.forEach(field -> columns.put(field.fieldId(), Column.of(field)));
    this.rows = rows;
    this.sequenceNumber = sequenceNumber;
    this.bytes = bytes;
    this.lastUsedNanos = nowNanos;
  }

  Key key() {
    return key;
  }

  HotDatabase database() {
    return database;
  }

  /**
   * Returns the scan of the columns that still have the table's definitions. A schema change keeps
   * the snapshot, so the file may store a column under an earlier name.
   */
  HotScan scan(ResolvedTable table) {
    return new HotScan(
        database.relation(),
        columns.keySet().stream().filter(id -> has(table, Set.of(id))).collect(Collectors.toSet()));
  }

  /** Returns the field IDs of the entry's columns. */
  Set<Integer> columns() {
    return columns.keySet();
  }

  /** Returns the sequence number of the entry's snapshot. */
  long sequenceNumber() {
    return sequenceNumber;
  }

  long rows() {
    return rows;
  }

  /** Returns the size of the entry's database file. */
  long bytes() {
    return bytes;
  }

  /** Returns whether the entry has these columns with the table's current definitions. */
  boolean has(ResolvedTable table, Set<Integer> ids) {
    return ids.stream()
        .allMatch(
            id -> {
              NestedField field = table.schema().findField(id);
              return field != null && Column.of(field).equals(columns.get(id));
            });
  }

  void acquire(long nowNanos) {
    users++;
    lastUsedNanos = nowNanos;
  }

  void release() {
    users--;
  }

  boolean isUsed() {
    return users > 0;
  }

  /** Returns when a statement last started using this entry, as a {@link System#nanoTime} value. */
  long lastUsedNanos() {
    return lastUsedNanos;
  }

  /** Records that the entry of a later snapshot was derived from this entry. */
  void markRefreshed() {
    refreshed = true;
  }

  boolean isRefreshed() {
    return refreshed;
  }

  /** Marks the entry as removed, to be closed once it has no readers. */
  void retire() {
    retired = true;
  }

  /** Returns whether the entry has been removed from the hot tier and has no readers left. */
  boolean isClosable() {
    return retired && users == 0;
  }
}
