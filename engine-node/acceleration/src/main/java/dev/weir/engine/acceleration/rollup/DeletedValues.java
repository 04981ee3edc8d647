package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.statement.RollupScans;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the values of deleted rows once for all rollups of a table, because scattered rows cost
 * nearly a scan. Policies apply later, as they do to data files. Thread-safe.
 */
final class DeletedValues {
  private static final int ENTRIES_MAX = 4;

  /** A file of rows, and the field IDs of its columns. */
  record Rows(RollupFile file, Set<Integer> columns) {}

  private record Key(String layout, Map<String, List<Long>> positions) {}

  private static final class Entry {
    private final Lock loading = new ReentrantLock();
    private @Nullable Rows rows;
  }

  private final RollupStore store;
  private final SequencedMap<Key, Entry> entries = new LinkedHashMap<>();

  DeletedValues(RollupStore store) {
    this.store = store;
  }

  /** Returns the rows at some positions. The caller must release their file. */
  Rows load(Rollup rollup, Map<DataFile, List<Long>> positions, RollupScans scans) {
    RelationKey fact = rollup.shape().fact();
    Map<String, List<Long>> byLocation = new HashMap<>();
    positions.forEach((file, rows) -> byLocation.put(file.location(), rows));
    Entry entry = entryOf(new Key(RollupKey.layoutOf(scans.table(fact)), byLocation));
    try {
      entry.loading.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "the query was interrupted", null, e);
    }
    try {
      Rows rows = acquire(entry, factColumns(rollup));
      if (rows == null) {
        Set<Integer> columns = sharedColumns(rollup, scans.table(fact));
        rows =
            new Rows(
                store.write(rollup, path -> scans.writeRows(fact, positions, columns, path)),
                columns);
        cache(entry, rows);
      }
      return rows;
    } finally {
      entry.loading.unlock();
    }
  }

  private Set<Integer> sharedColumns(Rollup rollup, ResolvedTable table) {
    Set<Integer> columns = new HashSet<>(factColumns(rollup));
    for (Rollup other : store.listBuilt()) {
      RollupContents contents = other.peek();
      if (other.shape().fact().equals(rollup.shape().fact())
          && contents != null
          && contents.columns().isSubtractable()) {
        columns.addAll(factColumns(other));
      }
    }
    List<Integer> existing = table.schema().columns().stream().map(NestedField::fieldId).toList();
    columns.retainAll(existing);
    return columns.isEmpty() ? Set.of(existing.getFirst()) : columns;
  }

  private static Set<Integer> factColumns(Rollup rollup) {
    return rollup.columns().getOrDefault(rollup.shape().fact(), Set.of());
  }

  private synchronized Entry entryOf(Key key) {
    Entry entry = entries.computeIfAbsent(key, unused -> new Entry());
    if (entries.size() > ENTRIES_MAX) {
      clear(entries.pollFirstEntry().getValue());
    }
    return entry;
  }

  private synchronized @Nullable Rows acquire(Entry entry, Set<Integer> columns) {
    if (entry.rows != null
        && entry.rows.columns().containsAll(columns)
        && entry.rows.file().isIntact()) {
      entry.rows.file().retain();
    } else {
      clear(entry);
    }
    return entry.rows;
  }

  /** Eviction cannot free these files, so together they get at most a quarter of the space. */
  private synchronized void cache(Entry entry, Rows rows) {
    if (entries.containsValue(entry) && rows.file().bytes() <= store.bytesMax() / 4 / ENTRIES_MAX) {
      rows.file().retain();
      entry.rows = rows;
    }
  }

  private static void clear(Entry entry) {
    if (entry.rows != null) {
      entry.rows.file().release();
      entry.rows = null;
    }
  }
}
