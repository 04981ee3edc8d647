package dev.weir.engine.transaction;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Pointer;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.storage.iceberg.MetadataFileName;
import java.util.List;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the table metadata files of transactions and temporary tables. A transaction's
 * files are in a folder of their own inside the table's, where they protect its data files from
 * VACUUM. Thread-safe.
 */
final class StagedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(StagedFiles.class);
  private static final long CACHE_BYTES_MAX = 40L << 20;

  /** Each version lists all snapshots, so retaining every version would take quadratic space. */
  private static final int PREVIOUS_VERSIONS_MAX = 5;

  private final FileIO io;
  private final IcebergMetadataCache cache;

  StagedFiles(FileIO io) {
    this.io = io;
    this.cache = new IcebergMetadataCache(io, CACHE_BYTES_MAX);
  }

  FileIO io() {
    return io;
  }

  TableMetadata read(String location) {
    return cache.table(location);
  }

  /**
   * Writes a table's next version, without staging it.
   *
   * @param previous the location of the version before it; null for a new table
   */
  Pointer write(TableMetadata next, @Nullable String previous, Caller caller) {
    String location =
        next.location().replaceAll("/+$", "")
            + "/metadata/"
            + (caller.inTransaction()
                ? Scopes.STAGING_FOLDER + caller.scope().transaction() + "/"
                : "")
            + MetadataFileName.generate(
                next, previous == null ? 0 : MetadataFileName.versionOf(previous) + 1);
    TableMetadataParser.overwrite(next, io.newOutputFile(location));
    Pointer.Builder pointer =
        Pointer.newBuilder().setUuid(next.uuid()).setMetadataLocation(location);
    Snapshot snapshot = next.currentSnapshot();
    if (snapshot != null) {
      pointer.setSnapshotId(snapshot.snapshotId());
    }
    return pointer.build();
  }

  /** Deletes the version that became too old when {@code next} was staged at {@code location}. */
  void deleteSuperseded(TableMetadata base, TableMetadata next, String location) {
    List<String> retained = recent(next);
    for (String file : recent(base)) {
      if (!retained.contains(file)
          && MetadataFileName.directoryOf(file).equals(MetadataFileName.directoryOf(location))) {
        deleteQuietly(file);
      }
    }
  }

  private static List<String> recent(TableMetadata table) {
    return table.previousFiles().reversed().stream()
        .limit(PREVIOUS_VERSIONS_MAX)
        .map(TableMetadata.MetadataLogEntry::file)
        .toList();
  }

  /** Deletes a file. If that fails, it is deleted with its folder. */
  void deleteQuietly(String location) {
    try {
      io.deleteFile(location);
    } catch (RuntimeException failure) {
      LOG.warn("cannot delete a staged metadata file: metadata={}", location, failure);
    }
  }
}
