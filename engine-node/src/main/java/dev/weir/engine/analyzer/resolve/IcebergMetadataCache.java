package dev.weir.engine.analyzer.resolve;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.storage.StorageFailures;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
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

  private final FileIO io;
  private final Cache<String, Entry> entries;
  private final SingleFlightLoader<String, Entry> loads;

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
  }

  /** Returns the table metadata at a location. */
  public TableMetadata table(String location) {
    return (TableMetadata)
        loads.load(location, key -> load(key, TableMetadataParser::read)).metadata();
  }

  /** Returns the view metadata at a location. */
  public ViewMetadata view(String location) {
    return (ViewMetadata)
        loads.load(location, key -> load(key, ViewMetadataParser::read)).metadata();
  }

  /**
   * Returns the columns and definition of the table or view whose metadata file is at {@code
   * location}.
   */
  RelationShape shape(String location, boolean view) {
    return shapes.load(
        location,
        key -> {
          Entry cached = entries.getIfPresent(key);
          if (view) {
            Entry entry = cached != null ? cached : load(key, ViewMetadataParser::read);
            return RelationShape.of((ViewMetadata) entry.metadata());
          }
          Entry entry = cached != null ? cached : load(key, TableMetadataParser::read);
          return RelationShape.of((TableMetadata) entry.metadata());
        });
  }

  private interface Reader {
    Object read(InputFile file);
  }

  private Entry load(String location, Reader reader) {
    try {
      InputFile file = io.newInputFile(location);
      Object metadata = reader.read(file);
      return new Entry(metadata, (int) Math.min(Integer.MAX_VALUE, file.getLength() + 1_000));
    } catch (RuntimeException e) {
      String name = location.substring(location.lastIndexOf('/') + 1);
      throw StorageFailures.ofUnreadable("the table metadata file " + name, e);
    }
  }
}
