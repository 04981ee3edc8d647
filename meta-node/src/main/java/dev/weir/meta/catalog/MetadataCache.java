package dev.weir.meta.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.meta.access.ColumnHistory;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.RecentVersions;
import java.util.List;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.view.ViewMetadataParser;

/**
 * Caches parsed table metadata by file location. Metadata files are immutable, so entries are never
 * stale. Eviction is weighted by the number of snapshots, schemas and previous files. Thread-safe.
 */
public final class MetadataCache {
  private static final long WEIGHT_MAX = 200_000;
  private static final int WEIGHT_OF_TABLE = 50;

  private final FileIO io;
  private final MetadataRetention retention;
  private final Cache<String, TableMetadata> tables =
      Caffeine.newBuilder()
          .maximumWeight(WEIGHT_MAX)
          .weigher((String location, TableMetadata table) -> weight(table))
          .build();

  private final RecentVersions<String> versions = new RecentVersions<>(tables::invalidate);

  private final Cache<String, ColumnHistory> histories =
      Caffeine.newBuilder()
          .maximumWeight(WEIGHT_MAX)
          .weigher((String location, ColumnHistory columns) -> 1 + columns.holders().size())
          .build();

  public MetadataCache(FileIO io) {
    this.io = io;
    this.retention = new MetadataRetention(io);
  }

  /** Returns the policy that deletes old metadata files. */
  public MetadataRetention retention() {
    return retention;
  }

  private static int weight(TableMetadata table) {
    return WEIGHT_OF_TABLE
        + table.snapshots().size()
        + table.previousFiles().size()
        + table.schemas().size();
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
