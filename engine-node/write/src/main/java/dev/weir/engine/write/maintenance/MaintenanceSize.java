package dev.weir.engine.write.maintenance;

import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import java.util.List;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;

/** Estimates the work of table maintenance from a table's manifests. */
public final class MaintenanceSize {
  private MaintenanceSize() {}

  /** Returns the total size in bytes of the data files that a compaction may rewrite. */
  public static long ofCompaction(Table table) {
    List<FileScanTask> files = Compaction.files(table);
    if (!CompactionPlanner.overlapping(table, files).isEmpty()) {
      return bytes(files);
    }
    return CompactionPlanner.groups(
            files, CompactionPlanner.deltas(table, files), TableLayout.of(table))
        .stream()
        .mapToLong(MaintenanceSize::bytes)
        .sum();
  }

  /** Returns the total size in bytes of the next merge of a tier in each partition. */
  public static long ofTier(Table table, CompactionTier tier) {
    long targetBytes = TableLayout.of(table).fileBytes();
    return KeyRanges.byPartition(table, Compaction.files(table)).stream()
        .map(files -> TieredPlanner.next(tier, List.of(files), targetBytes))
        .mapToLong(FileKeyRange::bytesOf)
        .sum();
  }

  /** Returns the total size in bytes of the table's data files. */
  public static long ofTable(Table table) {
    return bytes(Compaction.files(table));
  }

  private static long bytes(List<FileScanTask> files) {
    return files.stream().mapToLong(file -> file.file().fileSizeInBytes()).sum();
  }
}
