package dev.weir.engine.analyzer.refresh;

import dev.weir.storage.iceberg.LocationGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * The changes to a table's rows between two snapshots. Compactions and commits without files are
 * not changes. Immutable.
 *
 * @param changes the snapshots that changed rows, newest first
 * @param complete false if the earlier snapshot is not a known ancestor of the later snapshot,
 *     because the table was replaced or restored or snapshots have expired
 * @param onlyAppends whether each of {@code changes} only added data files
 */
public record RowHistory(List<Snapshot> changes, boolean complete, boolean onlyAppends) {
  /** The snapshot ID of a table that has no snapshot. */
  public static final long NO_SNAPSHOT = -1;

  /** Returns the snapshot's ID, or {@link #NO_SNAPSHOT} for null. */
  public static long idOf(@Nullable Snapshot snapshot) {
    return snapshot == null ? NO_SNAPSHOT : snapshot.snapshotId();
  }

  /**
   * Reads the history after {@code from}, up to and including {@code to}. The snapshot {@code from}
   * itself may have expired.
   */
  public static RowHistory between(
      String name, TableMetadata table, long from, long to, FileIO io) {
    List<Snapshot> snapshots = new ArrayList<>();
    long id = to;
    for (Snapshot at = table.snapshot(id); at != null && id != from; at = table.snapshot(id)) {
      snapshots.add(at);
      id = Objects.requireNonNullElse(at.parentId(), NO_SNAPSHOT);
      if (snapshots.size() > table.snapshots().size()) {
        // Any Iceberg client can write parent IDs, so they may form a cycle.
        break;
      }
    }
    LocationGuard guard = new LocationGuard(name, table.location());
    List<Snapshot> changes = new ArrayList<>();
    boolean onlyAppends = true;
    for (Snapshot snapshot : snapshots) {
      if (DataOperations.REPLACE.equals(snapshot.operation())) {
        continue;
      }
      boolean removes = removesRows(snapshot);
      if (!removes && count(snapshot, SnapshotSummary.ADDED_FILES_PROP) > 0 && isAppend(snapshot)) {
        changes.add(snapshot);
        continue;
      }
      // The summary's counters are optional, so the manifest list decides.
      List<ManifestFile> written = removes ? List.of() : writtenBy(snapshot, guard, io);
      removes |= written.stream().anyMatch(RowHistory::removesRows);
      if (removes || written.stream().anyMatch(ManifestFile::hasAddedFiles)) {
        changes.add(snapshot);
        onlyAppends &= !removes;
      }
    }
    return new RowHistory(changes, id == from, onlyAppends);
  }

  private static boolean isAppend(Snapshot snapshot) {
    return DataOperations.APPEND.equals(snapshot.operation());
  }

  private static boolean removesRows(Snapshot snapshot) {
    return count(snapshot, SnapshotSummary.DELETED_FILES_PROP) > 0
        || count(snapshot, SnapshotSummary.ADDED_DELETE_FILES_PROP) > 0;
  }

  private static boolean removesRows(ManifestFile manifest) {
    return manifest.hasDeletedFiles()
        || (manifest.content() == ManifestContent.DELETES && manifest.hasAddedFiles());
  }

  private static long count(Snapshot snapshot, String counter) {
    String value = snapshot.summary() == null ? null : snapshot.summary().get(counter);
    return value != null && value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
  }

  private static List<ManifestFile> writtenBy(Snapshot snapshot, LocationGuard guard, FileIO io) {
    guard.requireManifests(snapshot, io);
    return snapshot.allManifests(io).stream()
        .filter(each -> each.snapshotId() == null || each.snapshotId() == snapshot.snapshotId())
        .toList();
  }

  /** Returns whether both snapshots certainly have the same rows. */
  public boolean isEmpty() {
    return complete && changes.isEmpty();
  }

  /**
   * Returns the data files that the changes added. A compaction may have replaced them since, but
   * they exist as long as the snapshots that added them.
   */
  public List<DataFile> addedFiles(LocationGuard guard, TableMetadata source, FileIO io) {
    Table table = new BaseTable(new StaticTableOperations(source, io), source.uuid());
    List<DataFile> files = new ArrayList<>();
    for (Snapshot snapshot : changes.reversed()) {
      guard.requireManifests(snapshot, io);
      SnapshotChanges.builderFor(table)
          .snapshot(snapshot)
          .build()
          .addedDataFiles()
          .forEach(files::add);
    }
    files.forEach(file -> guard.require(file.location()));
    return files;
  }
}
