package dev.weir.engine.execution.scan;

import dev.weir.engine.execution.duckdb.DuckCApi;
import dev.weir.engine.execution.duckdb.DuckEngine;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBPreparedStatement;
import org.jspecify.annotations.Nullable;

/**
 * The position of one DuckDB task in the scan of a streamed table. The task takes one section of
 * the scan at a time. Thread-safe.
 */
final class StreamCursor implements AutoCloseable {
  private final DuckEngine engine;
  private final StreamingState state;
  private final StreamedTable table;
  private @Nullable DuckDBConnection connection;
  private @Nullable DuckDBPreparedStatement statement;
  private String prepared = "";
  private @Nullable SectionRows rows;

  /** The chunk whose vectors the latest output refers to. */
  private @Nullable MemorySegment chunk;

  StreamCursor(DuckEngine engine, StreamingState state, StreamedTable table) {
    this.engine = engine;
    this.state = state;
    this.table = table;
  }

  /** Makes {@code output} refer to the next rows without copying them; empty at the end. */
  synchronized void next(StreamedTable.Scan scan, MemorySegment output) {
    long size = 0;
    try {
      state.check();
      releaseChunk();
      while (size == 0 && advance(scan)) {
        size = DuckCApi.DATA_CHUNK_GET_SIZE.number(chunk);
      }
    } catch (SQLException | IOException | RuntimeException e) {
      throw state.fail(e);
    }
    if (size > 0) {
      for (long column = 0; column < scan.columns().size(); column++) {
        DuckCApi.VECTOR_REFERENCE_VECTOR.run(
            DuckCApi.DATA_CHUNK_GET_VECTOR.pointer(output, column),
            DuckCApi.DATA_CHUNK_GET_VECTOR.pointer(chunk, column));
      }
      table.countRows(size);
    }
    DuckCApi.DATA_CHUNK_SET_SIZE.run(output, size);
  }

  private boolean advance(StreamedTable.Scan scan) throws SQLException, IOException {
    releaseChunk();
    while (rows == null || (chunk = rows.next()) == null) {
      releaseRows();
      long start = System.nanoTime();
      FileStreamer.Section section = scan.sections().next();
      state.countWait(System.nanoTime() - start);
      if (section == null) {
        return false;
      }
      open(scan, section);
    }
    return true;
  }

  private void open(StreamedTable.Scan scan, FileStreamer.Section section)
      throws SQLException, IOException {
    try {
      if (connection == null) {
        // Unlike a pooled connection, this one keeps the footers of sections out of DuckDB's cache.
        connection = engine.connect();
        try (Statement settings = connection.createStatement()) {
          settings.execute(
              "SET SESSION jdbc_stream_results = true; SET enable_progress_bar = false");
        }
      }
      // Most sections have the same query, and it is prepared only once for them.
      String query = table.query(scan.columns(), section);
      if (statement == null || !query.equals(prepared)) {
        if (statement != null) {
          statement.close();
        }
        statement = connection.prepare(query);
        prepared = query;
      }
      rows = SectionRows.open(statement, section);
      table.countBytes(section.bytes());
    } finally {
      if (rows == null) {
        section.close();
      }
    }
  }

  private void releaseChunk() {
    if (chunk != null) {
      DuckCApi.DESTROY_DATA_CHUNK.destroy(chunk);
      chunk = null;
    }
  }

  private void releaseRows() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
  }

  /** Releases the section and the connection. Idempotent. */
  @Override
  public synchronized void close() {
    releaseChunk();
    releaseRows();
    state.untrack(this);
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      var unused = state.fail(e);
    }
  }
}
