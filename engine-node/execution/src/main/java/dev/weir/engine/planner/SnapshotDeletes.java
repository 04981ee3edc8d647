package dev.weir.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.analyzer.metadata.SingleFlightLoader;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.RecentVersions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;

/**
 * Maps data files to their delete files in snapshots of merge-on-read tables. Snapshots are
 * immutable, so each mapping is cached. Thread-safe.
 */
final class SnapshotDeletes {
  private record Key(String table, long snapshot) {}

  private final FileIO io;
  private final RecentVersions<Key> versions;
  private final SingleFlightLoader<Key, Map<String, List<DeleteFile>>> cache;

  /**
   * Creates the cache.
   *
   * @param filesMax maximum number of data files whose deletes are cached
   */
  SnapshotDeletes(FileIO io, int filesMax) {
    this.io = io;
    Cache<Key, Map<String, List<DeleteFile>>> entries =
        Caffeine.newBuilder()
            .maximumWeight(filesMax)
            .<Key, Map<String, List<DeleteFile>>>weigher((key, files) -> files.size() + 1)
            .build();
    this.cache = new SingleFlightLoader<>(entries);
    this.versions = new RecentVersions<>(entries::invalidate);
  }

  void clear() {
    cache.clear();
  }

  /** Returns the delete files of each data file that has any, by data file location. */
  Map<String, List<DeleteFile>> of(ResolvedTable table, Snapshot snapshot) {
    ForeignTable foreign = table.foreign();
    if (foreign != null && foreign.files() != null) {
      return Map.of();
    }
    FileIO source = foreign == null ? io : foreign.storage().io();
    boolean none =
        snapshot.deleteManifests(source).stream()
            .noneMatch(manifest -> manifest.hasAddedFiles() || manifest.hasExistingFiles());
    return none
        ? Map.of()
        : cache.load(
            new Key(table.metadata().uuid(), snapshot.snapshotId()),
            key -> {
              versions.add(key.table(), key);
              return read(table, snapshot, source);
            });
  }

  private static Map<String, List<DeleteFile>> read(
      ResolvedTable table, Snapshot snapshot, FileIO io) {
    BaseTable all =
        new BaseTable(new StaticTableOperations(table.metadata(), io), table.name().toString());
    Map<String, List<DeleteFile>> deletes = new HashMap<>();
    ForeignTable foreign = table.foreign();
    TableScan scan = all.newScan().useSnapshot(snapshot.snapshotId());
    try (CloseableIterable<FileScanTask> files =
        foreign == null ? LocationGuard.planFiles(scan) : scan.planFiles()) {
      for (FileScanTask file : files) {
        if (file.deletes().isEmpty()) {
          continue;
        }
        if (foreign == null) {
          deletes.put(file.file().location(), List.copyOf(file.deletes()));
        } else {
          String location = foreign.storage().locate(file.file());
          deletes.put(
              location,
              file.deletes().stream()
                  .map(
                      delete ->
                          ForeignLocations.relocate(
                              delete,
                              table.metadata().spec(delete.specId()),
                              foreign.storage(),
                              location))
                  .toList());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Map.copyOf(deletes);
  }
}
