package dev.weir.engine.execution.scan;

import dev.weir.engine.execution.duckdb.DuckCApi;
import java.lang.foreign.MemorySegment;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBPreparedStatement;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one section of a data file, which a query on a separate connection decodes on demand.
 * Thread-safe.
 */
final class SectionRows implements AutoCloseable {
  private final FileStreamer.Section section;
  private final DuckDBChunkedResult query;
  private final MemorySegment result;

  /** The {@code duckdb_data_chunk}s that were decoded before they were requested. */
  private final Deque<MemorySegment> decoded = new ArrayDeque<>();

  private @Nullable SQLException failure;
  private boolean finished;

  private SectionRows(FileStreamer.Section section, DuckDBChunkedResult query) {
    this.section = section;
    this.query = query;
    this.result = DuckCApi.resultOf(query);
  }

  /**
   * Starts the query. Unless this fails, the returned object closes the section.
   *
   * @param statement has the path of the section as its parameter
   */
  static SectionRows open(DuckDBPreparedStatement statement, FileStreamer.Section section)
      throws SQLException {
    statement.setString(1, section.path().toString());
    SectionRows rows = new SectionRows(section, statement.query());
    section.reclaimWith(rows::decodeRest);
    return rows;
  }

  /**
   * Returns the next {@code duckdb_data_chunk}, which the caller must destroy, or null at the end.
   */
  synchronized @Nullable MemorySegment next() throws SQLException {
    if (decoded.isEmpty() && !finished) {
      decode();
    }
    if (failure != null) {
      throw failure;
    }
    return decoded.pollFirst();
  }

  /** Moves the remaining rows into memory, so that another scan can use the section's space. */
  private synchronized void decodeRest() {
    while (!finished) {
      decode();
    }
  }

  private void decode() {
    MemorySegment chunk = DuckCApi.FETCH_CHUNK.pointer(result);
    if (chunk.address() != 0) {
      decoded.addLast(chunk);
      return;
    }
    MemorySegment error = DuckCApi.RESULT_ERROR.pointer(result);
    if (error.address() != 0) {
      failure = new SQLException(error.reinterpret(Long.MAX_VALUE).getString(0));
    }
    finish();
  }

  private void finish() {
    finished = true;
    try (section) {
      query.close();
    } catch (SQLException e) {
      failure = e;
    }
  }

  @Override
  public synchronized void close() {
    if (!finished) {
      finish();
    }
    decoded.forEach(DuckCApi.DESTROY_DATA_CHUNK::destroy);
    decoded.clear();
  }
}
