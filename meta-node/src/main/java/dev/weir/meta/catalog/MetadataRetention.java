package dev.weir.meta.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.ManifestMerging;
import dev.weir.storage.iceberg.MetadataFileName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the metadata files of a table. Each file lists all snapshots, so retaining every file
 * would take space quadratic in the number of commits.
 *
 * <p>A commit deletes only files that readers can rebuild ({@link
 * dev.weir.storage.iceberg.MetadataFiles}) and that no backup is copying. VACUUM deletes the
 * others. Thread-safe.
 */
public final class MetadataRetention {
  private static final Logger LOG = LoggerFactory.getLogger(MetadataRetention.class);
  private static final int PREVIOUS_VERSIONS_MAX = 5;

  /** The properties that a table gets once it has many commits, unless it sets them itself. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED,
          "true",
          TableProperties.METADATA_PREVIOUS_VERSIONS_MAX,
          Integer.toString(PREVIOUS_VERSIONS_MAX),
          TableProperties.MANIFEST_MIN_MERGE_COUNT,
          ManifestMerging.MIN_COUNT);

  private static final Duration BACKUP_DURATION_MAX = Duration.ofHours(24);
  private static final int HELD_MAX = 1_000_000;

  private final FileIO io;

  /** Deletions take the read lock. A backup takes the write lock while it selects its files. */
  private final ReadWriteLock selection = new ReentrantReadWriteLock();

  private final Cache<String, Boolean> held =
      Caffeine.newBuilder().maximumSize(HELD_MAX).expireAfterWrite(BACKUP_DURATION_MAX).build();

  MetadataRetention(FileIO io) {
    this.io = io;
  }

  /** Returns the metadata to commit in place of {@code next}, with the default limits. */
  static TableMetadata withDefaults(TableMetadata next) {
    if (next.previousFiles().size() < PREVIOUS_VERSIONS_MAX
        || next.properties().keySet().containsAll(DEFAULTS.keySet())
        || !next.propertyAsBoolean(TableProperties.GC_ENABLED, true)) {
      return next;
    }
    Map<String, String> missing = new HashMap<>(DEFAULTS);
    missing.keySet().removeAll(next.properties().keySet());
    return TableMetadata.buildFrom(next).setProperties(missing).build();
  }

  /**
   * Reads the catalog for a backup and protects the metadata files that the backup will copy.
   *
   * @param read fills {@code relations}; no commit deletes a file while it runs
   */
  public <T> T hold(Supplier<T> read, List<RelationRecord> relations) {
    selection.writeLock().lock();
    try {
      T state = read.get();
      relations.forEach(relation -> held.put(relation.getMetadataLocation(), true));
      return state;
    } finally {
      selection.writeLock().unlock();
    }
  }

  /** Lists the files in a metadata log, except the last version of each definition. */
  private static Set<String> listRedundant(TableMetadata table) {
    Set<String> files = new HashSet<>();
    Optional<String> next = MetadataFileName.definitionOf(table.metadataFileLocation());
    for (TableMetadata.MetadataLogEntry entry : table.previousFiles().reversed()) {
      Optional<String> definition = MetadataFileName.definitionOf(entry.file());
      if (definition.equals(next)) {
        files.add(entry.file());
      }
      next = definition;
    }
    return files;
  }

  /** Deletes the files that a commit removed from the table's metadata log. Never fails. */
  void deleteSuperseded(@Nullable TableMetadata base, TableMetadata committed) {
    if (base == null
        || !committed.propertyAsBoolean(TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, false)
        || !selection.readLock().tryLock()) {
      return;
    }
    String location = committed.metadataFileLocation();
    try {
      Set<String> removed = listRedundant(base);
      committed.previousFiles().forEach(entry -> removed.remove(entry.file()));
      // Readers look for a later version in the same directory. The metadata log of a registered
      // table may also list the files of another table.
      String directory = MetadataFileName.directoryOf(location);
      removed.removeIf(
          file ->
              MetadataFileName.parse(file).isEmpty()
                  || !MetadataFileName.directoryOf(file).equals(directory)
                  || held.getIfPresent(file) != null);
      new LocationGuard(location, committed.location()).restrictDeletes(io).deleteFiles(removed);
    } catch (RuntimeException failure) {
      LOG.warn("cannot delete old metadata files: metadata={}", location, failure);
    } finally {
      selection.readLock().unlock();
    }
  }
}
