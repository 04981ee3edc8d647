package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.parse.SyntaxReader;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.duckdb.DuckDBConnection;

/**
 * Parses SQL with DuckDB's parser. Pools the prepared parsing statement, which halves the time per
 * parse. Thread-safe.
 */
final class DuckSyntax implements SyntaxReader, AutoCloseable {
  private static final int IDLE_MAX = 4;

  private record Reader(DuckDBConnection connection, PreparedStatement statement) {}

  private final DuckEngine engine;
  private final Deque<Reader> idle = new ArrayDeque<>();
  private boolean closed;

  DuckSyntax(DuckEngine engine) {
    this.engine = engine;
  }

  @Override
  public String read(String sql) {
    try {
      Reader reader = borrow();
      boolean usable = false;
      try {
        reader.statement().setString(1, sql);
        try (ResultSet result = reader.statement().executeQuery()) {
          result.next();
          String tree = result.getString(1);
          usable = true;
          return tree;
        }
      } finally {
        release(reader, usable);
      }
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  private Reader borrow() throws SQLException {
    synchronized (this) {
      Reader reader = idle.pollFirst();
      if (reader != null) {
        return reader;
      }
    }
    // A pooled connection would profile and stream each result.
    DuckDBConnection connection = engine.connect();
    boolean done = false;
    try {
      PreparedStatement statement =
          connection.prepareStatement("SELECT json_serialize_sql(?::VARCHAR)");
      done = true;
      return new Reader(connection, statement);
    } finally {
      if (!done) {
        connection.close();
      }
    }
  }

  private void release(Reader reader, boolean usable) throws SQLException {
    synchronized (this) {
      if (usable && !closed && idle.size() < IDLE_MAX) {
        idle.addFirst(reader);
        return;
      }
    }
    reader.connection().close();
  }

  /** Must be called before the engine is closed. */
  @Override
  public synchronized void close() {
    closed = true;
    for (Reader reader : idle) {
      try {
        reader.connection().close();
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
    }
    idle.clear();
  }
}
