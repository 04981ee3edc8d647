package dev.weir.engine.analyzer.resolve;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * One state of a table in another Iceberg catalog or in a Parquet directory. Weir's catalog
 * represents the table as a view, like an external table, so it cannot be the target of a write.
 * Immutable.
 *
 * @param entry the view in Weir's catalog
 * @param state the encoded state, from which any node can rebuild this object
 * @param metadata has a UUID that Weir derived, because cache keys must not trust the foreign UUID
 * @param files the files of a directory, with {@link ForeignLocations}; null for an Iceberg table
 * @param entryProperties the properties that an up-to-date entry has
 */
public record ForeignTable(
    Entry entry,
    ByteString state,
    TableMetadata metadata,
    @Nullable List<DataFile> files,
    Storage storage,
    Map<String, String> entryProperties) {

  /** Iceberg's current snapshot ID of a table without a snapshot. */
  public static final long NO_SNAPSHOT = -1;

  /** Marks a column that has INT96 timestamps in any file of a directory. Listings store it. */
  public static final String INT96_COMMENT =
      "INT96 timestamps are read without the digits below a microsecond.";

  /** Returns the current snapshot's ID, a digest of a listing, or {@link #NO_SNAPSHOT}. */
  public long snapshotId() {
    return metadata.currentSnapshot() == null
        ? NO_SNAPSHOT
        : metadata.currentSnapshot().snapshotId();
  }

  /** The view that represents the table, and whether it has other columns than this state. */
  public record Entry(String metadataLocation, boolean stale) {}

  /** Read-only access to the table's files. Thread-safe. */
  public interface Storage {
    /** Returns the reader of manifests, which takes their original locations. */
    FileIO io();

    /**
     * Returns the location by which scans and caches know a file; see {@link ForeignLocations}.
     *
     * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if the connection may not
     *     read it
     */
    String locate(ContentFile<?> file);

    /** Reads a range of a file, given its original location. */
    byte[] readRange(String location, long offset, int length) throws IOException;
  }
}
