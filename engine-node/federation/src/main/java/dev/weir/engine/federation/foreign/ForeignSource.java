package dev.weir.engine.federation.foreign;

import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.Schema;

/**
 * The tables of one connection whose files Weir reads in place. Implementations are thread-safe,
 * only read, and report failures as {@link dev.weir.contracts.error.WeirException}.
 */
public interface ForeignSource extends AutoCloseable {

  /** Describes the server, for the connection's status. */
  String server();

  /** Returns the tables with their present columns. */
  Map<TableName, Schema> listTables();

  /**
   * Returns the present state of a table in a compact form, which tasks carry to compute nodes. An
   * unchanged table must give equal bytes, because their digest is part of cache keys.
   */
  byte[] loadState(TableName table);

  /** Decodes a result of {@link #loadState}, possibly from another process, without any I/O. */
  ForeignContent decode(TableName table, byte[] state);

  /**
   * Checks that the connection may read a file. Called once for each file of a manifest or listing.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED
   */
  void requireAllowed(TableName table, String location);

  /** Reads a range of a file; fewer bytes only at its end. */
  byte[] readRange(TableName table, String location, long offset, int length) throws IOException;

  /**
   * Like {@link #readRange}, for a file that is read in several requests.
   *
   * @param etag the version of all reads of the file, which the first read sets. A source whose
   *     locations include the version does not need it.
   */
  default byte[] readPinnedRange(
      TableName table, String location, long offset, int length, AtomicReference<String> etag)
      throws IOException {
    return readRange(table, location, offset, length);
  }

  /**
   * Returns a state in which another snapshot is current, or empty if the state lacks it.
   *
   * @param snapshotId as in {@link dev.weir.engine.analyzer.resolve.ForeignTable#snapshotId}
   */
  default Optional<byte[]> rewind(byte[] state, long snapshotId) {
    return Optional.empty();
  }

  @Override
  void close();

  /** Opens the source of a connection, without any I/O. Thread-safe. */
  interface Factory extends AutoCloseable {
    ForeignSource open(ConnectionSettings settings);

    @Override
    void close();
  }
}
