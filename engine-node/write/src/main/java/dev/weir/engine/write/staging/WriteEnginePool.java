package dev.weir.engine.write.staging;

import dev.weir.contracts.config.WriteConfig;
import java.sql.SQLException;
import org.duckdb.DuckDBConnection;

/**
 * Provides DuckDB connections for Weir's internal write work. They belong to the node's only DuckDB
 * instance, so all writes and queries share one memory limit, one spill limit and one thread pool.
 * A connection can access the staging directory and the local data files, so it must never run user
 * SQL. Thread-safe.
 */
public final class WriteEnginePool {
  private final WriteConfig config;
  private final Connections connections;

  /** Opens a new connection. */
  @FunctionalInterface
  public interface Connections {
    DuckDBConnection open() throws SQLException;
  }

  public WriteEnginePool(WriteConfig config, Connections connections) {
    this.config = config;
    this.connections = connections;
  }

  public WriteConfig config() {
    return config;
  }

  /**
   * Exclusive use of a connection. Closing it drops its temporary objects; other objects would be
   * shared with concurrent writes.
   */
  public record Lease(DuckDBConnection connection) implements AutoCloseable {
    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }

  /** Leases a connection. The caller must close the lease. */
  public Lease lease() throws SQLException {
    return new Lease(connections.open());
  }
}
