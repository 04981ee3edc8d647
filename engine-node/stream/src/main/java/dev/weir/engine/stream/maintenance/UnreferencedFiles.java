package dev.weir.engine.stream.maintenance;

import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;

/**
 * Finds the files that only removed snapshots reference. A file belongs to consecutive snapshots,
 * so if any retained snapshot has it, one next to the gap does. Only those are read, and the cost
 * does not grow with the history. Stateless.
 */
final class UnreferencedFiles {
  private UnreferencedFiles() {}

  /**
   * Returns the locations of the manifest lists, manifests, data files and delete files.
   *
   * @param before the version from which the {@link ThinningPolicy} selected {@code removed}
   * @param after the version that the removal committed
   */
  static Set<String> find(
      TableMetadata before, List<Snapshot> removed, TableMetadata after, FileIO io) {
    LocationGuard guard = new LocationGuard(after.location(), after.location());
    Set<ManifestFile> retained = new HashSet<>();
    for (Snapshot snapshot : neighbors(before, removed, after)) {
      guard.requireManifests(snapshot, io);
      retained.addAll(snapshot.allManifests(io));
    }
    Set<String> files = new LinkedHashSet<>();
    Set<ManifestFile> visited = new HashSet<>(retained);
    for (Snapshot snapshot : removed) {
      guard.requireManifests(snapshot, io);
      files.add(snapshot.manifestListLocation());
      for (ManifestFile manifest : snapshot.allManifests(io)) {
        if (visited.add(manifest)) {
          files.add(manifest.path());
          forEachLiveFile(manifest, after, io, files::add);
        }
      }
    }
    retained.forEach(manifest -> forEachLiveFile(manifest, after, io, files::remove));
    files.removeIf(file -> !guard.contains(file));
    return files;
  }

  private static Set<Snapshot> neighbors(
      TableMetadata before, List<Snapshot> removed, TableMetadata after) {
    NavigableMap<Long, Snapshot> retained = ThinnedHistory.bySequence(after);
    Set<Snapshot> neighbors = new HashSet<>();
    for (Snapshot snapshot : removed) {
      Stream.of(
              retained.floorEntry(snapshot.sequenceNumber()),
              retained.ceilingEntry(snapshot.sequenceNumber()))
          .filter(Objects::nonNull)
          .forEach(entry -> neighbors.add(entry.getValue()));
    }
    // A concurrent commit may have continued from a removed snapshot, and another engine may have
    // added a removed file again.
    neighbors.addAll(retained.tailMap(before.lastSequenceNumber(), false).values());
    // The many tags of reports are on ordinary retained snapshots, which the neighbors cover.
    after.refs().entrySet().stream()
        .filter(ref -> !ref.getKey().startsWith(SnapshotTags.REPORT_PREFIX))
        .forEach(ref -> neighbors.add(after.snapshot(ref.getValue().snapshotId())));
    return neighbors;
  }

  private static void forEachLiveFile(
      ManifestFile manifest, TableMetadata table, FileIO io, Consumer<String> action) {
    if (!manifest.hasAddedFiles() && !manifest.hasExistingFiles()) {
      return;
    }
    MetadataFiles.forEachLiveFile(manifest, table, io, action);
  }
}
