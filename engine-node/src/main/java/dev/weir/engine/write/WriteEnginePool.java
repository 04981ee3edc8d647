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
 * A pool of DuckDB instances for Weir's internal write work. The instances can access files, so
 * they must never run user SQL. Each instance has the resource limits of one write. A few idle
 * instances are retained, because starting one takes longer than a small write. Thread-safe.
 */
public final class WriteEnginePool implements AutoCloseable {
  private static final int IDLE_MAX = 2;

  private final WriteConfig config;
  private final Deque<DuckDBConnection> idle = new ArrayDeque<>();
  private boolean closed;

  public WriteEnginePool(WriteConfig config) {
    this.config = config;
  }

  WriteConfig config() {
    return config;
  }

  /** Exclusive use of a DuckDB instance. Closing the lease returns the instance to the pool. */
  public final class Lease implements AutoCloseable {
    private final DuckDBConnection connection;

    private Lease(DuckDBConnection connection) {
      this.connection = connection;
    }

    public DuckDBConnection connection() {
      return connection;
    }

    @Override
    public void close() throws SQLException {
      if (!isHealthy(connection) || !offer(connection)) {
        connection.close();
      }
    }
  }

  /** Leases an instance. The caller must close the lease. */
  public Lease lease() throws SQLException {
    DuckDBConnection pooled;
    synchronized (idle) {
      pooled = idle.poll();
    }
    return new Lease(pooled == null ? start() : pooled);
  }

  private boolean offer(DuckDBConnection connection) {
    synchronized (idle) {
      return !closed && idle.size() < IDLE_MAX && idle.offerFirst(connection);
    }
  }

  /** Returns false if a fatal error has invalidated the instance. */
  private static boolean isHealthy(DuckDBConnection connection) {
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
    // Files are read only once, so caching them would only take memory from other writes.
    settings.setProperty("enable_external_file_cache", "false");
    DuckDBConnection connection =
        (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:", settings);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
      statement.execute("SET errors_as_json = true");
    }
    return connection;
  }

  /** Closes the idle instances. Leased instances are closed when they are returned. */
  @Override
  public void close() throws IOException {
    try {
      closeIdle();
    } catch (SQLException failure) {
      throw new IOException("cannot close an idle DuckDB instance", failure);
    }
  }

  private void closeIdle() throws SQLException {
    synchronized (idle) {
      closed = true;
      while (!idle.isEmpty()) {
        idle.poll().close();
      }
    }
  }
}
