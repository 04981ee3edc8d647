package dev.weir.engine.write.maintenance;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.iceberg.MetadataFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;

/**
 * A set of objects that may be orphan files. Each is removed from the set once table metadata is
 * found to reference it.
 *
 * <p>References are compared by file name, not by location, because one location can be written in
 * several ways (with s3a, or after the data directory was moved). A false match only prevents a
 * file from being deleted. Not thread-safe.
 */
final class OrphanCandidates {
  private final Map<String, List<ObjectInfo>> byName = new HashMap<>();

  /** Manifest lists and manifests that have been read completely. */
  private final Set<String> visited = new HashSet<>();

  OrphanCandidates(List<ObjectInfo> objects) {
    for (ObjectInfo object : objects) {
      byName.computeIfAbsent(fileName(object.key()), name -> new ArrayList<>()).add(object);
    }
  }

  boolean isEmpty() {
    return byName.isEmpty();
  }

  List<ObjectInfo> remaining() {
    return byName.values().stream().flatMap(List::stream).toList();
  }

  /** Removes all candidates, because the references cannot be determined. */
  void retainAll() {
    byName.clear();
  }

  /**
   * Removes from the candidates every file that the table's current metadata references. All
   * snapshots are visited, which covers branches and tags.
   *
   * @throws NotFoundException if a manifest is missing, so that some references are unknown
   */
  void retainCurrent(TableMetadata table, FileIO io) {
    retainStatistics(table);
    for (Snapshot snapshot : table.snapshots()) {
      retain(snapshot, table, io, false);
    }
  }

  /** Like {@link #retainCurrent}, for older metadata whose snapshots may have been expired. */
  void retainPrevious(TableMetadata table, FileIO io) {
    retainStatistics(table);
    for (Snapshot snapshot : table.snapshots()) {
      try {
        retain(snapshot, table, io, true);
      } catch (NotFoundException expired) {
        visited.add(snapshot.manifestListLocation());
      }
    }
  }

  private void retainStatistics(TableMetadata table) {
    table.statisticsFiles().forEach(file -> retain(file.path()));
    table.partitionStatisticsFiles().forEach(file -> retain(file.path()));
  }

  private void retain(Snapshot snapshot, TableMetadata table, FileIO io, boolean mayBeExpired) {
    String list = snapshot.manifestListLocation();
    if (isEmpty() || (list != null && visited.contains(list))) {
      return;
    }
    if (list != null) {
      retain(list);
    }
    for (ManifestFile manifest : snapshot.allManifests(io)) {
      requireNotCancelled();
      if (!visited.contains(manifest.path())) {
        retain(manifest.path());
        try {
          MetadataFiles.forEachLiveFile(manifest, table, io, this::retain);
        } catch (NotFoundException missing) {
          if (!mayBeExpired) {
            throw missing;
          }
        }
        visited.add(manifest.path());
      }
    }
    visited.add(list);
  }

  private void retain(String location) {
    byName.remove(fileName(location));
  }

  private static String fileName(String location) {
    return location.substring(location.lastIndexOf('/') + 1);
  }

  static void requireNotCancelled() {
    if (Thread.currentThread().isInterrupted()) {
      throw new WeirException(ErrorCode.CANCELLED, "VACUUM was cancelled");
    }
  }
}
