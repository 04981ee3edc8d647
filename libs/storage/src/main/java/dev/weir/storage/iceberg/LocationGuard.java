package dev.weir.storage.iceberg;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectStore;
import java.io.Serializable;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * Confines access to the files that a table's metadata references to the table's location. Any
 * Iceberg client can commit a reference to any file, as {@code add_files} does. Following it would
 * disclose or delete the data of another table. Readers refuse such a table with PERMISSION_DENIED,
 * and deleters skip the file. Immutable.
 *
 * @param table name of the table, for messages
 * @param location of the table
 */
public record LocationGuard(String table, String location) implements Serializable {

  public static LocationGuard of(Table table) {
    return new LocationGuard(table.name(), table.location());
  }

  /**
   * A guard for the keys of a store, for callers that list files instead of following references.
   *
   * @return null if the location is outside of the store
   */
  public static @Nullable LocationGuard inStore(String name, String location, ObjectStore store) {
    try {
      return new LocationGuard(name, store.keyOf(location.replaceFirst("/+$", "")) + "/");
    } catch (IllegalArgumentException outside) {
      return null;
    }
  }

  public boolean holds(String file) {
    return TableFolder.holds(location, file);
  }

  /** Refuses a file outside of the location. */
  public void require(String file) {
    if (!holds(file)) {
      throw refusal();
    }
  }

  /** Refuses a data file, or a delete file that applies to it, outside of the location. */
  public FileScanTask require(FileScanTask task) {
    require(task.file().location());
    task.deletes().forEach(delete -> require(delete.location()));
    return task;
  }

  /**
   * Refuses a manifest list or manifest outside of the location, before it is read. Manifests
   * contain the column bounds of their files.
   *
   * @param snapshot null for a table that has none
   */
  public void requireManifests(@Nullable Snapshot snapshot, FileIO io) {
    if (snapshot == null) {
      return;
    }
    if (snapshot.manifestListLocation() != null) {
      require(snapshot.manifestListLocation());
    }
    snapshot.allManifests(io).forEach(manifest -> require(manifest.path()));
  }

  /** Plans a scan for a caller that reads or replaces the files. */
  public static CloseableIterable<FileScanTask> planFiles(TableScan scan) {
    return CloseableIterable.transform(listEntries(scan), of(scan.table())::require);
  }

  /**
   * Plans a scan for a caller that only uses the manifest entries. Files outside of the location
   * are included, so that a user can find them.
   */
  public static CloseableIterable<FileScanTask> listEntries(TableScan scan) {
    of(scan.table()).requireManifests(scan.snapshot(), scan.table().io());
    return scan.planFiles();
  }

  /** File access that deletes only inside of the location. */
  public GuardedFileIO restrictDeletes(FileIO io) {
    return new GuardedFileIO(io, this);
  }

  private WeirException refusal() {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "table " + table + " names data files outside of its folder, which are not read",
        "Files of a table are under its location: write them there with the engine that committed"
            + " them, or go back to a snapshot without them.");
  }
}
