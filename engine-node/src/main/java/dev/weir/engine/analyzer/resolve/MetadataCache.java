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
 * Iceberg metadata files by their location. A location's content never changes, so an entry is
 * never stale; the bound is on their size. Thread-safe.
 */
public final class MetadataCache {
  private record Entry(Object metadata, int bytes) {}

  /** Of the shapes that are kept, all together: some 30 MB. */
  private static final long SHAPE_COLUMNS_MAX = 200_000;

  private final FileIO io;
  private final Cache<String, Entry> entries;
  private final SharedLoads<String, Entry> loads;

  /** Small and kept apart, so that a list of all columns needs each file only once. */
  private final SharedLoads<String, RelationShape> shapes =
      new SharedLoads<>(
          Caffeine.newBuilder()
              .maximumWeight(SHAPE_COLUMNS_MAX)
              .<String, RelationShape>weigher((location, shape) -> 1 + shape.columns().size())
              .build());

  public MetadataCache(FileIO io, long bytesMax) {
    this.io = io;
    this.entries =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .<String, Entry>weigher((location, entry) -> entry.bytes())
            .build();
    this.loads = new SharedLoads<>(entries);
  }

  /** The table metadata at that location. */
  public TableMetadata table(String location) {
    return (TableMetadata)
        loads.load(location, key -> load(key, TableMetadataParser::read)).metadata();
  }

  /** The view metadata at that location. */
  public ViewMetadata view(String location) {
    return (ViewMetadata)
        loads.load(location, key -> load(key, ViewMetadataParser::read)).metadata();
  }

  /** What the table or view looks like whose metadata is at that location. */
  RelationShape shape(String location, boolean view) {
    return shapes.load(
        location,
        key -> {
          Entry known = entries.getIfPresent(key);
          if (view) {
            Entry entry = known != null ? known : load(key, ViewMetadataParser::read);
            return RelationShape.of((ViewMetadata) entry.metadata());
          }
          Entry entry = known != null ? known : load(key, TableMetadataParser::read);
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
      throw StorageFailures.ofUnreadable("the metadata " + name + " of a table", e);
    }
  }
}
