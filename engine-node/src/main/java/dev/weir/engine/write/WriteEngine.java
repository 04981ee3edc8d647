package dev.weir.engine.write;

import dev.weir.contracts.config.WriteConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Properties;
import org.duckdb.DuckDBConnection;

/**
 * Lends SQL engines for Weir's own writing: they read and write files, and no text of a user ever
 * runs on them. Each has the limits of one write. Starting one takes longer than a small write
 * does, so a few that nobody needs are kept. Thread-safe.
 */
public final class WriteEngine implements AutoCloseable {
  private static final int IDLE_MAX = 2;

  private final WriteConfig config;
  private final Deque<DuckDBConnection> idle = new ArrayDeque<>();
  private boolean closed;

  public WriteEngine(WriteConfig config) {
    this.config = config;
  }

  WriteConfig config() {
    return config;
  }

  /** An engine that its borrower has alone until it gives it back by closing this. */
  public final class Lent implements AutoCloseable {
    private final DuckDBConnection connection;

    private Lent(DuckDBConnection connection) {
      this.connection = connection;
    }

    public DuckDBConnection connection() {
      return connection;
    }

    @Override
    public void close() throws SQLException {
      if (!isSound(connection) || !keep(connection)) {
        connection.close();
      }
    }
  }

  /** An engine; the caller closes it. */
  public Lent lend() throws SQLException {
    DuckDBConnection kept;
    synchronized (idle) {
      kept = idle.poll();
    }
    return new Lent(kept == null ? start() : kept);
  }

  private boolean keep(DuckDBConnection connection) {
    synchronized (idle) {
      return !closed && idle.size() < IDLE_MAX && idle.offerFirst(connection);
    }
  }

  /** False for an engine that has met an error after which it answers nothing more. */
  private static boolean isSound(DuckDBConnection connection) {
    try (Statement statement = connection.createStatement()) {
      return statement.execute("SELECT 1");
    } catch (SQLException broken) {
      return false;
    }
  }

  private DuckDBConnection start() throws SQLException {
    try {
      Files.createDirectories(config.spillFolder());
    } catch (IOException unwritable) {
      throw new SQLException("IO Error: " + unwritable.getMessage(), unwritable);
    }
    Properties settings = new Properties();
    settings.setProperty("threads", Integer.toString(config.threads()));
    settings.setProperty("memory_limit", config.memoryBytesMax() + "B");
    settings.setProperty("max_temp_directory_size", config.spillBytesMax() + "B");
    settings.setProperty("temp_directory", config.spillFolder().toString());
    settings.setProperty("autoinstall_known_extensions", "false");
    settings.setProperty("autoload_known_extensions", "false");
    // Files are read once; what is kept of them would only take the memory of other writes.
    settings.setProperty("enable_external_file_cache", "false");
    DuckDBConnection connection =
        (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:", settings);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
      statement.execute("SET errors_as_json = true");
    }
    return connection;
  }

  /** Ends the engines that nobody has; the others end when they are given back. */
  @Override
  public void close() throws IOException {
    try {
      endIdle();
    } catch (SQLException failure) {
      throw new IOException("an idle SQL engine does not end", failure);
    }
  }

  private void endIdle() throws SQLException {
    synchronized (idle) {
      closed = true;
      while (!idle.isEmpty()) {
        idle.poll().close();
      }
    }
  }
}
