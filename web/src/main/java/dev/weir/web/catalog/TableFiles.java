package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.iceberg.LiveRows;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.web.api.catalog.FileEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Lists the data files of a snapshot for the table page. */
final class TableFiles {
  private static final Comparator<FileScanTask> BY_PATH =
      Comparator.comparing(task -> task.file().location());

  private TableFiles() {}

  /**
   * Returns the first {@code limit} files in path order.
   *
   * @throws WeirException BAD_REQUEST if the snapshot does not exist
   */
  static List<FileEntry> list(
      VisibleRelation relation, Table table, @Nullable String snapshotId, int limit) {
    Snapshot snapshot =
        snapshotId == null ? table.currentSnapshot() : find(relation, table, snapshotId);
    if (snapshot == null) {
      return List.of();
    }
    // Use a max-heap so that only the first `limit` files are held in memory.
    PriorityQueue<FileScanTask> first = new PriorityQueue<>(BY_PATH.reversed());
    try (CloseableIterable<FileScanTask> tasks =
        LocationGuard.listEntries(
            table.newScan().useSnapshot(snapshot.snapshotId()).includeColumnStats())) {
      for (FileScanTask task : tasks) {
        first.add(task);
        if (first.size() > limit) {
          first.poll();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<FileScanTask> files = new ArrayList<>(first);
    files.sort(BY_PATH);
    return files.stream().map(file -> entry(relation, table, file)).toList();
  }

  private static Snapshot find(VisibleRelation relation, Table table, String snapshotId) {
    Snapshot snapshot = null;
    try {
      snapshot = table.snapshot(Long.parseLong(snapshotId));
    } catch (NumberFormatException expected) {
      // Treat a malformed ID like an unknown snapshot.
    }
    if (snapshot == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The table " + relation.qualifiedName() + " has no snapshot " + snapshotId + ".",
          "List the table's snapshots with GET …/snapshots.");
    }
    return snapshot;
  }

  private static FileEntry entry(VisibleRelation relation, Table table, FileScanTask task) {
    DataFile file = task.file();
    Schema schema = table.schema();
    return new FileEntry(
        path(relation, table, file),
        relation.hasRowFilter() ? null : LiveRows.atMost(file, task.deletes()),
        file.fileSizeInBytes(),
        relation.hasRowFilter() || file.splitOffsets() == null ? null : file.splitOffsets().size(),
        bounds(relation, schema, file.lowerBounds()),
        bounds(relation, schema, file.upperBounds()));
  }

  /**
   * Returns the file's path, or only its name if partition directories would reveal values hidden
   * from the caller.
   */
  private static String path(VisibleRelation relation, Table table, DataFile file) {
    boolean visible =
        table.specs().get(file.specId()).fields().stream()
            .map(field -> table.schema().findColumnName(field.sourceId()))
            .allMatch(column -> column != null && relation.showsBounds(column));
    return visible
        ? file.location()
        : file.location().substring(file.location().lastIndexOf('/') + 1);
  }

  private static Map<String, String> bounds(
      VisibleRelation relation, Schema schema, @Nullable Map<Integer, ByteBuffer> bounds) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (bounds == null) {
      return texts;
    }
    for (Types.NestedField column : schema.columns()) {
      ByteBuffer bound = bounds.get(column.fieldId());
      if (schema.identifierFieldIds().contains(column.fieldId())
          && bound != null
          && relation.showsBounds(column.name())) {
        texts.put(
            column.name(),
            BoundFormatter.of(column.type(), Conversions.fromByteBuffer(column.type(), bound)));
      }
    }
    return texts;
  }
}
