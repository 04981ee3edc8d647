package dev.weir.meta.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.meta.access.ColumnHistory;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.RecentVersions;
import java.util.List;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.view.ViewMetadataParser;

/**
 * Caches parsed table metadata by file location. Metadata files are immutable, so entries are never
 * stale. Parsed metadata takes at most about an eighth of the heap. Thread-safe.
 */
public final class MetadataCache {
  private static final long HISTORY_COLUMNS_MAX = 200_000;
  private static final int HEAP_FRACTION = 8;
  private static final int VERSIONS_MAX = 3;

  // Approximate sizes on the heap. A snapshot's summary has about 20 entries.
  private static final long TABLE_BYTES = 10_000;
  private static final long SNAPSHOT_BYTES = 2_000;
  private static final long ENTRY_BYTES = 300;

  private final FileIO io;
  private final MetadataRetention retention;
  private final Cache<String, TableMetadata> tables;
  private final RecentVersions<String> versions;

  private final Cache<String, ColumnHistory> histories =
      Caffeine.newBuilder()
          .maximumWeight(HISTORY_COLUMNS_MAX)
          .weigher((String location, ColumnHistory columns) -> 1 + columns.holders().size())
          .build();

  public MetadataCache(FileIO io) {
    this(io, Runtime.getRuntime().maxMemory() / HEAP_FRACTION);
  }

  MetadataCache(FileIO io, long bytesMax) {
    this.io = io;
    this.retention = new MetadataRetention(io);
    this.tables =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .weigher((String location, TableMetadata table) -> estimateBytes(table))
            .executor(Runnable::run)
            .build();
    this.versions = new RecentVersions<>(VERSIONS_MAX, tables::invalidate);
  }

  /** Returns the policy that deletes old metadata files. */
  public MetadataRetention retention() {
    return retention;
  }

  private static int estimateBytes(TableMetadata table) {
    long columns = table.schemas().stream().mapToLong(Schema::highestFieldId).sum();
    long bytes =
        TABLE_BYTES
            + SNAPSHOT_BYTES * table.snapshots().size()
            + ENTRY_BYTES * (columns + table.previousFiles().size());
    return (int) Math.min(Integer.MAX_VALUE, bytes);
  }

  /** Returns the metadata at a location, reading the file on a cache miss. */
  TableMetadata load(String location) {
    // Read the file outside the cache's lock. Otherwise, during an object store outage, requests
    // would queue for the lock and time out one after another.
    TableMetadata table = tables.getIfPresent(location);
    if (table == null) {
      table = MetadataFiles.read(io, location);
      put(location, table);
    }
    return table;
  }

  /**
   * Returns the columns of a table or view, reading its metadata file on a cache miss.
   *
   * @throws WeirException if the file cannot be read
   */
  ColumnHistory loadColumns(RelationRecord relation) {
    String location = relation.getMetadataLocation();
    ColumnHistory columns = histories.getIfPresent(location);
    if (columns == null) {
      try {
        columns =
            relation.getView()
                ? ColumnHistories.of(ViewMetadataParser.read(io.newInputFile(location)))
                : ColumnHistories.of(load(location));
      } catch (RuntimeException failure) {
        throw StorageFailures.ofUnreadable("the metadata file of a table or view", failure);
      }
      histories.put(location, columns);
    }
    return columns;
  }

  /**
   * Returns the IDs of the earlier schemas that have lost a column or have expired.
   *
   * @throws WeirException if the file cannot be read
   */
  public List<Integer> listNarrowedSchemas(String location, boolean view) {
    try {
      return view
          ? ColumnHistories.narrowed(ViewMetadataParser.read(io.newInputFile(location)))
          : ColumnHistories.narrowed(load(location));
    } catch (RuntimeException failure) {
      throw StorageFailures.ofUnreadable("the metadata file of a table or view", failure);
    }
  }

  /** Caches metadata that was just written. */
  void put(TableMetadata written) {
    put(written.metadataFileLocation(), written);
  }

  private void put(String location, TableMetadata table) {
    tables.put(location, table);
    versions.add(table.location(), location);
  }
}
