package dev.weir.engine.write.maintenance;

import dev.weir.engine.write.StoredFiles;
import dev.weir.engine.write.TableLayout;
import java.util.List;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;

/** Estimates the work of table maintenance from a table's manifests. */
public final class MaintenanceSize {
  private MaintenanceSize() {}

  /** Returns the total size in bytes of the data files that a compaction would rewrite. */
  public static long ofCompaction(Table table) {
    return CompactionPlanner.groups(files(table), TableLayout.of(table)).stream()
        .mapToLong(MaintenanceSize::bytes)
        .sum();
  }

  /** Returns the total size in bytes of the table's data files. */
  public static long ofTable(Table table) {
    return bytes(files(table));
  }

  private static List<FileScanTask> files(Table table) {
    Snapshot snapshot = table.currentSnapshot();
    return snapshot == null ? List.of() : StoredFiles.all(table, snapshot);
  }

  private static long bytes(List<FileScanTask> files) {
    return files.stream().mapToLong(file -> file.file().fileSizeInBytes()).sum();
  }
}
