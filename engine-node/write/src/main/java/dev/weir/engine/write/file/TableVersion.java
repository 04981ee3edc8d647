package dev.weir.engine.write.file;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.jspecify.annotations.Nullable;

/**
 * The data files of one snapshot that may contain the rows of a write. Immutable.
 *
 * @param snapshot null if the table has no snapshot
 * @param files the files by location
 */
public record TableVersion(@Nullable Snapshot snapshot, Map<String, LiveFile> files) {
  /**
   * @param range a predicate over the table's current schema that matches all rows of interest
   */
  public static TableVersion of(Table table, @Nullable Snapshot snapshot, Expression range) {
    Map<String, LiveFile> files = new LinkedHashMap<>();
    if (snapshot != null) {
      StoredFiles.plan(table, snapshot.snapshotId(), range)
          .forEach(task -> files.put(task.file().location(), LiveFile.of(task)));
    }
    return new TableVersion(snapshot, files);
  }

  public List<LiveFile> all() {
    return List.copyOf(files.values());
  }

  /** Returns the file, or null if this version does not have it. */
  public @Nullable LiveFile find(String location) {
    return files.get(location);
  }

  public LiveFile require(String location) {
    return Objects.requireNonNull(files.get(location));
  }

  /** Returns the files that are not in {@code earlier}, or that have other deletes there. */
  public List<LiveFile> changedSince(TableVersion earlier) {
    return files.values().stream()
        .filter(file -> !file.hasSameRows(earlier.find(file.location())))
        .toList();
  }

  /** Returns the files that are not in {@code earlier}. */
  public List<LiveFile> addedSince(TableVersion earlier) {
    return files.values().stream().filter(file -> earlier.find(file.location()) == null).toList();
  }

  /** Returns whether this version is of the given snapshot. */
  boolean isOf(@Nullable Snapshot other) {
    return snapshot == null
        ? other == null
        : other != null && other.snapshotId() == snapshot.snapshotId();
  }
}
