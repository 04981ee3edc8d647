package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.config.StoreLocation;
import java.util.Objects;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.util.ContentFileUtil;

/**
 * The locations of foreign files inside the engine: {@code foreign://SCOPE/VERSION/ORIGINAL}. Every
 * cache of file contents is keyed by location, so the scope keeps equal URLs of different
 * connections and tables apart. Stateless.
 */
public final class ForeignLocations {
  private static final String SCHEME = "foreign://";

  private ForeignLocations() {}

  /** Returns a location that changes if the file is registered again under the same name. */
  public static String of(String scope, ContentFile<?> file) {
    long sequence = Objects.requireNonNullElse(file.fileSequenceNumber(), 0L);
    return SCHEME
        + scope
        + '/'
        + sequence
        + '-'
        + file.fileSizeInBytes()
        + '-'
        + file.recordCount()
        + '/'
        + file.location();
  }

  public static boolean isForeign(String location) {
    return location.startsWith(SCHEME);
  }

  /**
   * Returns whether a location is that of a foreign Iceberg file. Unlike the location of a listed
   * file, it has no ETag, so another process may have cached other bytes for it.
   */
  public static boolean isUnversioned(String location) {
    return isForeign(location) && StoreLocation.find(originalOf(location)).isPresent();
  }

  public static String scopeOf(String location) {
    return location.substring(SCHEME.length(), location.indexOf('/', SCHEME.length()));
  }

  /** Returns the location as the table's metadata has it. Accepts Weir's own locations too. */
  public static String originalOf(String location) {
    return isForeign(location) ? location.substring(SCHEME.length()).split("/", 3)[2] : location;
  }

  /** Returns a copy of a data file with its location inside the engine. */
  public static DataFile relocate(DataFile file, PartitionSpec spec, ForeignTable.Storage storage) {
    return DataFiles.builder(spec).copy(file).withPath(storage.locate(file)).build();
  }

  /**
   * Returns a copy of a delete file with its location inside the engine.
   *
   * @param dataFile the location inside the engine of a data file to which it applies
   */
  public static DeleteFile relocate(
      DeleteFile file, PartitionSpec spec, ForeignTable.Storage storage, String dataFile) {
    FileMetadata.Builder copy =
        FileMetadata.deleteFileBuilder(spec).copy(file).withPath(storage.locate(file));
    if (file.content() == FileContent.EQUALITY_DELETES) {
      copy.ofEqualityDeletes(file.equalityFieldIds().stream().mapToInt(id -> id).toArray());
    } else if (ContentFileUtil.isFileScoped(file)) {
      copy.withReferencedDataFile(dataFile);
    }
    if (ContentFileUtil.isDV(file)) {
      copy.withContentOffset(file.contentOffset())
          .withContentSizeInBytes(file.contentSizeInBytes());
    }
    return copy.build();
  }
}
