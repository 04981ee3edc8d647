package dev.weir.web.catalog;

import dev.weir.storage.iceberg.LiveRows;
import dev.weir.web.api.catalog.SnapshotEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/** Lists the snapshots of a table for the table page. */
final class TableSnapshots {
  private TableSnapshots() {}

  /** Returns at most {@code limit} snapshots, newest first. */
  static List<SnapshotEntry> list(Table table, int limit, boolean rowCountsHidden) {
    Snapshot current = table.currentSnapshot();
    List<Snapshot> all = new ArrayList<>();
    table.snapshots().forEach(all::add);
    return all.stream()
        .sorted(Comparator.comparingLong(Snapshot::sequenceNumber).reversed())
        .limit(limit)
        .map(
            snapshot ->
                entry(
                    snapshot,
                    current != null && current.snapshotId() == snapshot.snapshotId(),
                    rowCountsHidden))
        .toList();
  }

  private static SnapshotEntry entry(Snapshot snapshot, boolean current, boolean rowCountsHidden) {
    Map<String, String> summary = snapshot.summary() == null ? Map.of() : snapshot.summary();
    Long parent = snapshot.parentId();
    return new SnapshotEntry(
        Long.toString(snapshot.snapshotId()),
        parent == null ? null : Long.toString(parent),
        snapshot.timestampMillis(),
        snapshot.operation() == null ? "unknown" : snapshot.operation(),
        rowCountsHidden ? null : number(summary, "added-records"),
        rowCountsHidden ? null : deleted(snapshot),
        rowCountsHidden || !summary.containsKey("total-records")
            ? null
            : LiveRows.totalAtMost(snapshot),
        number(summary, "added-data-files"),
        number(summary, "total-data-files"),
        current);
  }

  /** Returns null if no rows were deleted, like the counts that the summary omits. */
  private static @Nullable Long deleted(Snapshot snapshot) {
    Long rows = LiveRows.deleted(snapshot);
    return rows == null || rows == 0 ? null : rows;
  }

  private static @Nullable Long number(Map<String, String> summary, String name) {
    String text = summary.get(name);
    return text == null ? null : Long.valueOf(text);
  }
}
