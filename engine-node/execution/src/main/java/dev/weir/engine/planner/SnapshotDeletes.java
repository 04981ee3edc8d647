package dev.weir.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.SingleFlightLoader;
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
    boolean none =
        snapshot.deleteManifests(io).stream()
            .noneMatch(manifest -> manifest.hasAddedFiles() || manifest.hasExistingFiles());
    return none
        ? Map.of()
        : cache.load(
            new Key(table.metadata().uuid(), snapshot.snapshotId()),
            key -> {
              versions.add(key.table(), key);
              return read(table, snapshot);
            });
  }

  private Map<String, List<DeleteFile>> read(ResolvedTable table, Snapshot snapshot) {
    BaseTable all =
        new BaseTable(new StaticTableOperations(table.metadata(), io), table.name().toString());
    Map<String, List<DeleteFile>> deletes = new HashMap<>();
    try (CloseableIterable<FileScanTask> files =
        LocationGuard.planFiles(all.newScan().useSnapshot(snapshot.snapshotId()))) {
      for (FileScanTask file : files) {
        if (!file.deletes().isEmpty()) {
          deletes.put(file.file().location(), List.copyOf(file.deletes()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Map.copyOf(deletes);
  }
}
