package dev.weir.database;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.database.jdbc.DatabaseFailures;
import dev.weir.database.jdbc.DatabaseKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.jdbc.MySqlConnections;
import dev.weir.database.jdbc.PostgresConnections;
import dev.weir.database.jdbc.ServerConnections;
import dev.weir.database.jdbc.ServerMonitor;
import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.flywaydb.core.api.MigrationVersion;
import org.jspecify.annotations.Nullable;

/**
 * The connection pool of the metadata database, which is migrated to the current schema when it is
 * opened. Runs each unit of work in its own transaction and translates failures to {@link
 * WeirException}. Thread-safe.
 */
public final class MetadataDatabase implements AutoCloseable {
  /** The free disk space that the embedded database needs to resume writing after a failure. */
  public static final long DISK_RESERVE_BYTES = 32L << 20;

  private static final RetryPolicy<Object> ABORTED =
      Retries.when(SQLException.class, DatabaseFailures::isRepeatable).withMaxAttempts(10).build();

  private final DatabaseKind kind;

  // Either the embedded database is set, or the three fields of a database server are.
  private final @Nullable EmbeddedDatabase embedded;
  private final @Nullable AgroalDataSource dataSource;
  private final @Nullable ServerConnections server;
  private final @Nullable ServerMonitor monitor;

  private MetadataDatabase(EmbeddedDatabase embedded) {
    this.kind = DatabaseKind.H2;
    this.embedded = embedded;
    this.dataSource = null;
    this.server = null;
    this.monitor = null;
  }

  private MetadataDatabase(
      AgroalDataSource dataSource,
      DatabaseKind kind,
      ServerConnections server,
      ServerMonitor monitor) {
    this.embedded = null;
    this.dataSource = dataSource;
    this.kind = kind;
    this.server = server;
    this.monitor = monitor;
  }

  /** A unit of work in a transaction. An exception rolls the transaction back. */
  @FunctionalInterface
  public interface Work<T> {
    /**
     * Runs the work. It must not commit, roll back or wait for another thread, and may run again
     * after a rollback.
     */
    T run(Connection connection) throws SQLException;
  }

  /**
   * Opens and migrates the database.
   *
   * @throws WeirException INVALID_CONFIGURATION, DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE or
   *     UNAVAILABLE; no connection stays open after a failure
   */
  public static MetadataDatabase open(DatabaseConfig config) {
    MetadataDatabase database = open(config, MigrationVersion.LATEST);
    try {
      DeclarationMigration.run(database);
      HistoryGapMigration.run(database);
      IdentityMigration.run(database);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
    return database;
  }

  /** Like {@link #open}, but stops at an earlier schema, to load a backup of that schema. */
  public static MetadataDatabase openAt(DatabaseConfig config, int schemaVersion) {
    return open(config, MigrationVersion.fromVersion(Integer.toString(schemaVersion)));
  }

  private static MetadataDatabase open(DatabaseConfig config, MigrationVersion schema) {
    DatabaseKind kind = DatabaseKind.of(config.url());
    try {
      return switch (kind) {
        case H2 -> openEmbedded(config, schema);
        case POSTGRESQL ->
            openServer(
                config,
                kind,
                PostgresConnections.discover(config),
                SchemaMigrations.POSTGRESQL,
                schema);
        case MYSQL -> {
          MySqlConnections server = MySqlConnections.discover(config);
          yield openServer(
              config, kind, server, SchemaMigrations.mySql(server.collation()), schema);
        }
      };
    } catch (SQLException e) {
      throw DatabaseFailures.translate(e);
    }
  }

  private static MetadataDatabase openEmbedded(DatabaseConfig config, MigrationVersion schema)
      throws SQLException {
    if (config.caFile() != null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The metadata database cannot be used: H2 does not support a custom CA.",
          "Remove ca.crt from the database's Secret.");
    }
    EmbeddedDatabase embedded = new EmbeddedDatabase(config);
    try {
      SchemaMigrations.H2.apply(embedded.pool(), schema);
    } catch (SQLException | RuntimeException e) {
      embedded.close();
      throw e;
    }
    return new MetadataDatabase(embedded);
  }

  private static MetadataDatabase openServer(
      DatabaseConfig config,
      DatabaseKind kind,
      ServerConnections server,
      SchemaMigrations migrations,
      MigrationVersion schema)
      throws SQLException {
    // Migrate without the socket timeout, because migrating a large table may take longer than
    // that.
    Map<String, String> untimed = new HashMap<>(server.properties());
    untimed.remove(ServerConnections.SOCKET_TIMEOUT);
    try (AgroalDataSource migrating = ConnectionPools.create(config, kind, untimed)) {
      migrations.apply(migrating, schema);
    }
    ServerMonitor monitor = new ServerMonitor(server);
    AgroalDataSource dataSource =
        ConnectionPools.create(config, kind, server.properties(), monitor);
    monitor.start();
    return new MetadataDatabase(dataSource, kind, server, monitor);
  }

  /**
   * Runs {@code work} in a transaction and commits it. InnoDB also locks rows and gaps that a
   * statement only examines, so transactions on different rows can deadlock. It then rolls one of
   * them back, which runs again. So does work whose prepared statement a migration has invalidated,
   * and work that a failure of the embedded database has interrupted.
   */
  public <T> T transact(Work<T> work) {
    try {
      return Retries.get(ABORTED, () -> transactOnce(work));
    } catch (SQLException e) {
      throw DatabaseFailures.translate(e);
    }
  }

  private <T> T transactOnce(Work<T> work) throws SQLException {
    if (embedded != null) {
      return embedded.transact(work);
    }
    try (Connection connection = connect()) {
      return Transactions.run(connection, work, connection::rollback);
    }
  }

  /**
   * Checks the result of the last background probe of the server. Does not block, even when the
   * pool is exhausted. The embedded database is always available.
   *
   * @throws WeirException UNAVAILABLE, with the cause
   */
  public void requireAvailable() {
    try {
      if (monitor != null) {
        monitor.requireAvailable();
      }
    } catch (SQLException e) {
      throw DatabaseFailures.translate(e);
    }
  }

  /**
   * Checks readiness without waiting for the server or for a pooled connection.
   *
   * @return the name of the database product
   * @throws WeirException if the database cannot be used
   */
  public String checkReady() {
    requireAvailable();
    return server != null
        ? server.product()
        : transact(connection -> connection.getMetaData().getDatabaseProductName());
  }

  /**
   * Returns whether connections go through a pooler such as PgBouncer, in which case session state
   * cannot be used.
   */
  public boolean isProxied() {
    return server != null && server.isProxied();
  }

  /**
   * Upserts a row portably: runs the update, then the insert if no row matched.
   *
   * @param values the parameters of both statements, which must use the same order
   */
  public void put(String update, String insert, @Nullable Object... values) {
    if (transact(connection -> JdbcStatements.update(connection, update, values)) > 0) {
      return;
    }
    try {
      transact(connection -> JdbcStatements.update(connection, insert, values));
    } catch (WeirException e) {
      if (e.code() != ErrorCode.ALREADY_EXISTS) {
        throw e;
      }
      // Another transaction inserted the row concurrently.
      transact(connection -> JdbcStatements.update(connection, update, values));
    }
  }

  /** Returns the database product, for product-specific features. */
  public DatabaseKind kind() {
    return kind;
  }

  /**
   * Borrows an auto-commit connection from the pool. The caller may hold it for a long time and
   * must close it. A connection to the embedded database does not outlast a failed write.
   */
  public Connection connect() throws SQLException {
    if (monitor != null) {
      monitor.requireAvailable();
    }
    return (embedded != null ? embedded.pool() : Objects.requireNonNull(dataSource))
        .getConnection();
  }

  @Override
  public void close() {
    if (monitor != null) {
      monitor.close();
    }
    if (dataSource != null) {
      dataSource.close();
    }
    if (embedded != null) {
      embedded.close();
    }
  }
}
