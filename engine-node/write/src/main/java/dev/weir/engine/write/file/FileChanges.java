package dev.weir.engine.write.file;

import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.storage.iceberg.ConstraintRule;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.DataFileSet;
import org.apache.iceberg.util.DeleteFileSet;

/**
 * Files that one commit adds and removes. Immutable.
 *
 * @param removedDeletes delete files that are replaced, or that apply only to removed data files
 */
public record FileChanges(
    List<DataFile> added,
    List<DeleteFile> addedDeletes,
    List<LiveFile> removed,
    List<DeleteFile> removedDeletes) {
  public static final FileChanges NONE =
      new FileChanges(List.of(), List.of(), List.of(), List.of());

  /** Returns all of the changes together. */
  public static FileChanges of(Collection<FileChanges> parts) {
    return new FileChanges(
        parts.stream().flatMap(part -> part.added.stream()).toList(),
        parts.stream().flatMap(part -> part.addedDeletes.stream()).toList(),
        parts.stream().flatMap(part -> part.removed.stream()).toList(),
        parts.stream().flatMap(part -> part.removedDeletes.stream()).toList());
  }

  /** Returns the locations of the added data files and delete files. */
  public List<String> addedLocations() {
    return Stream.concat(
            added.stream().map(DataFile::location), addedDeletes.stream().map(DeleteFile::location))
        .toList();
  }

  /**
   * Returns the operation that applies the changes to the table's current snapshot. It validates
   * nothing, so the table must come from {@code CommitLoop}.
   *
   * @param sameRows whether the changes only move rows, as a compaction does
   */
  public SnapshotUpdate<?> toUpdate(Table table, boolean sameRows) {
    Snapshot current = table.currentSnapshot();
    DeleteFileSet obsolete = DeleteFileSet.of(removedDeletes);
    if (current != null) {
      obsolete.addAll(StoredFiles.obsoleteDeletes(table, current, removed));
    }
    List<DataFile> removedFiles = removed.stream().map(LiveFile::file).toList();
    ExecutorService executor = ManifestExecutors.of(table);
    // Iceberg lets a rewrite add no more records than it removes, and add delete files only if it
    // also removes some.
    if (sameRows
        && records(added) <= records(removedFiles)
        && (addedDeletes.isEmpty() || !obsolete.isEmpty())) {
      RewriteFiles rewrite = table.newRewrite().scanManifestsWith(executor);
      added.forEach(rewrite::addFile);
      addedDeletes.forEach(rewrite::addFile);
      removedFiles.forEach(rewrite::deleteFile);
      obsolete.forEach(rewrite::deleteFile);
      return rewrite.validateFromSnapshot(Objects.requireNonNull(current).snapshotId());
    }
    if (addedDeletes.isEmpty()) {
      OverwriteFiles overwrite = table.newOverwrite().scanManifestsWith(executor);
      ConstraintRule.markVerified(table, overwrite);
      added.forEach(overwrite::addFile);
      return overwrite.deleteFiles(DataFileSet.of(removedFiles), obsolete);
    }
    RowDelta delta = table.newRowDelta().scanManifestsWith(executor);
    ConstraintRule.markVerified(table, delta);
    added.forEach(delta::addRows);
    addedDeletes.forEach(delta::addDeletes);
    removedFiles.forEach(delta::removeRows);
    obsolete.forEach(delta::removeDeletes);
    return current == null ? delta : delta.validateFromSnapshot(current.snapshotId());
  }

  private static long records(List<DataFile> files) {
    return files.stream().mapToLong(DataFile::recordCount).sum();
  }
}
