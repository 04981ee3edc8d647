package dev.weir.engine.analyzer.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.RecentVersions;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewMetadataParser;

/**
 * A size-bounded cache of Iceberg metadata files, keyed by location. Metadata files are immutable,
 * so entries are never stale. Thread-safe.
 */
public final class IcebergMetadataCache {
  private record Entry(Object metadata, int bytes) {}

  /** Maximum total number of columns in all cached {@link RelationShape} objects; about 30 MB. */
  private static final long SHAPE_COLUMNS_MAX = 200_000;

  /** Approximate size of one parsed snapshot on the heap. */
  private static final int SNAPSHOT_BYTES = 2_000;

  /** Approximate size of one column in a metadata file. */
  private static final int COLUMN_BYTES = 100;

  /** Each version is parsed from its own file, so it holds a copy of the table's whole history. */
  private static final int VERSIONS_MAX = 3;

  private final FileIO io;
  private final Cache<String, Entry> entries;
  private final SingleFlightLoader<String, Entry> loads;
  private final RecentVersions<String> versions;

  /**
   * The column lists of tables and views. They are much smaller than full metadata and are cached
   * separately, so that listing all columns reads each metadata file only once.
   */
  private final SingleFlightLoader<String, RelationShape> shapes =
      new SingleFlightLoader<>(
          Caffeine.newBuilder()
              .maximumWeight(SHAPE_COLUMNS_MAX)
              .<String, RelationShape>weigher((location, shape) -> 1 + shape.columns().size())
              .build());

  public IcebergMetadataCache(FileIO io, long bytesMax) {
    this.io = io;
    this.entries =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .<String, Entry>weigher((location, entry) -> entry.bytes())
            .build();
    this.loads = new SingleFlightLoader<>(entries);
    this.versions = new RecentVersions<>(VERSIONS_MAX, entries::invalidate);
  }

  public void clear() {
    loads.clear();
    shapes.clear();
  }

  /** Returns the FileIO that the metadata is read with. */
  public FileIO io() {
    return io;
  }

  /** Returns the table metadata at a location. */
  public TableMetadata table(String location) {
    return (TableMetadata) loads.load(location, this::loadTable).metadata();
  }

  /** Returns the view metadata at a location. */
  public ViewMetadata view(String location) {
    return (ViewMetadata) loads.load(location, this::loadView).metadata();
  }

  /**
   * Returns the columns and definition of the table or view whose metadata file is at {@code
   * location}.
   */
  public RelationShape shape(String location, boolean view) {
    return shapes.load(
        location,
        key -> {
          Entry cached = entries.getIfPresent(key);
          if (view) {
            Entry entry = cached != null ? cached : loadView(key);
            return RelationShape.of((ViewMetadata) entry.metadata());
          }
          Entry entry = cached != null ? cached : loadTable(key);
          return RelationShape.of((TableMetadata) entry.metadata());
        });
  }

  private Entry loadTable(String location) {
    try {
      TableMetadata table = MetadataFiles.read(io, location);
      versions.add(table.location(), location);
      // The size is estimated, because a commit may have deleted the file by now.
      long bytes = (long) SNAPSHOT_BYTES * table.snapshots().size();
      for (Schema schema : table.schemas()) {
        bytes += (long) COLUMN_BYTES * schema.idToName().size();
      }
      for (Map.Entry<String, String> property : table.properties().entrySet()) {
        bytes += property.getKey().length() + property.getValue().length();
      }
      return entry(table, bytes);
    } catch (RuntimeException e) {
      throw unreadable(location, e);
    }
  }

  private Entry loadView(String location) {
    try {
      InputFile file = io.newInputFile(location);
      return entry(ViewMetadataParser.read(file), file.getLength());
    } catch (RuntimeException e) {
      throw unreadable(location, e);
    }
  }

  private static Entry entry(Object metadata, long bytes) {
    return new Entry(metadata, (int) Math.min(Integer.MAX_VALUE, bytes + 1_000));
  }

  private static WeirException unreadable(String location, RuntimeException failure) {
    String name = location.substring(location.lastIndexOf('/') + 1);
    return StorageFailures.ofUnreadable("the table metadata file " + name, failure);
  }
}
