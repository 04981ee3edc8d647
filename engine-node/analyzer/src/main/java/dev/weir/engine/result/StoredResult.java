package dev.weir.engine.result;

import dev.weir.contracts.query.ResultColumn;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A complete result, stored in memory if small and in a file otherwise. Immutable, so any number of
 * threads may read it concurrently. Reference counted: the creator holds the first reference, and
 * the storage is freed when the last reference is closed.
 */
public interface StoredResult extends AutoCloseable {

  List<ResultColumn> columns();

  long rowCount();

  /** Returns the size of the stored Arrow data. */
  long bytes();

  /** Returns whether rows were omitted because of the row limit. */
  boolean truncated();

  /**
   * Adds a reference, which the caller must close.
   *
   * @throws dev.weir.contracts.error.WeirException QUERY_NOT_FOUND if the last reference has
   *     already been closed
   */
  StoredResult retain();

  /** Writes rows as specified by {@link dev.weir.contracts.query.QueryHandle#writeJsonRows}. */
  void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException;

  /** Writes the whole result as an Arrow IPC stream. */
  void writeArrow(OutputStream out) throws IOException;

  /** Passes the whole result to {@code sink}, batch by batch, on the calling thread. */
  void replay(BatchSink sink) throws IOException;

  /** Releases one reference. */
  @Override
  void close();
}
