package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.duckdb.DuckDBConnection;

/**
 * Runs DuckDB's parser and printer. Pools the prepared statements, which halves the time per parse.
 * Thread-safe.
 */
final class DuckSyntax implements SyntaxConverter, AutoCloseable {
  private static final int IDLE_MAX = 4;

  private record Reader(DuckDBConnection connection, Map<String, PreparedStatement> statements) {}

  private final DuckEngine engine;
  private final Deque<Reader> idle = new ArrayDeque<>();
  private boolean closed;

  DuckSyntax(DuckEngine engine) {
    this.engine = engine;
  }

  @Override
  public String convert(String query, String input) {
    try {
      Reader reader = borrow();
      boolean usable = false;
      try {
        if (!reader.statements().containsKey(query)) {
          reader.statements().put(query, reader.connection().prepareStatement(query));
        }
        String output = SyntaxConverter.run(reader.statements().get(query), input);
        usable = true;
        return output;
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
    return new Reader(engine.connect(), new HashMap<>());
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
