package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.driver.PostgresMessageLimit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * A long-lived connection to PostgreSQL for logical replication, in autocommit mode. It does not
 * count towards {@code connectionsMax}. Interrupting the thread that opened it closes the
 * connection, which ends any wait for the server. Not thread-safe.
 */
public final class PostgresReplicationSession implements AutoCloseable {
  /** The maximum size of a row in text form. A longer COPY or replication message is incomplete. */
  public static final int ROW_BYTES_MAX = 16 << 20;

  /**
   * Fixes the text form of values, disables the timeouts that would end a long copy, and makes a
   * row-level security policy fail a copy instead of filtering it. Unknown settings are skipped.
   */
  private static final String CONFIGURE =
      """
      SELECT set_config(name, wanted.value, false) FROM pg_catalog.pg_settings JOIN (VALUES
        ('TimeZone', 'UTC'), ('IntervalStyle', 'postgres'), ('bytea_output', 'hex'),
        ('extra_float_digits', '3'), ('row_security', 'off'), ('statement_timeout', '0'),
        ('lock_timeout', '0'), ('transaction_timeout', '0'), ('idle_session_timeout', '0'),
        ('idle_in_transaction_session_timeout', '0'), ('jit', 'off')
      ) wanted (name, value) USING (name)""";

  private static final String UNDEFINED_FILE = "58P01";
  private static final Duration INTERRUPT_CHECK_INTERVAL = Duration.ofMillis(200);

  private final ConnectionSettings settings;
  private final ExternalSession session = new ExternalSession();
  private final Properties properties = new Properties();
  private final PeriodicTask interruptCheck;

  /** Converts the current row of a result. */
  @FunctionalInterface
  public interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  private PostgresReplicationSession(ConnectionSettings settings) {
    this.settings = settings;
    Thread owner = Thread.currentThread();
    this.interruptCheck =
        PeriodicTask.paced(
                "postgres-interrupts", INTERRUPT_CHECK_INTERVAL, () -> abortOnInterrupt(owner))
            .onVirtualThread();
  }

  /** Opens an ordinary connection, on which the connection's timeout applies to each statement. */
  public static PostgresReplicationSession openControl(
      ExternalDatabases databases, ConnectionSettings settings) {
    return new PostgresReplicationSession(settings).open(databases, settings.timeoutSeconds());
  }

  /** Opens a connection that also accepts replication commands, and has no timeout. */
  public static PostgresReplicationSession openReplication(
      ExternalDatabases databases, ConnectionSettings settings) {
    PostgresReplicationSession session = new PostgresReplicationSession(settings);
    session.properties.setProperty("replication", "database");
    session.properties.setProperty("assumeMinServerVersion", "10");
    session.properties.setProperty("preferQueryMode", "simple");
    session.properties.setProperty(PostgresMessageLimit.PROPERTY, Integer.toString(ROW_BYTES_MAX));
    return session.open(databases, 0);
  }

  private PostgresReplicationSession open(ExternalDatabases databases, int timeoutSeconds) {
    if (!(settings.type().dialect() instanceof PostgresDialect)) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the connection " + settings.name() + " is not a PostgreSQL connection",
          "Specify a Connection of the type PostgreSQL.");
    }
    properties.setProperty("tcpKeepAlive", "true");
    interruptCheck.start();
    try {
      databases.open(settings, session, properties);
      connection().setAutoCommit(true);
      connection()
          .setNetworkTimeout(
              Runnable::run,
              Math.clamp(Duration.ofSeconds(timeoutSeconds).toMillis(), 0, Integer.MAX_VALUE));
      execute(CONFIGURE);
      return this;
    } catch (SQLException e) {
      close();
      throw failure(e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** A platform thread does not notice an interrupt while it reads from a socket. */
  private Duration abortOnInterrupt(Thread owner) {
    if (!owner.isInterrupted()) {
      return INTERRUPT_CHECK_INTERVAL;
    }
    session.stop(Runnable::run);
    return PeriodicTask.DONE;
  }

  /** Returns the JDBC connection. Pass its failures to {@link #failure}. */
  public Connection connection() throws SQLException {
    return session.connection();
  }

  /** Returns the server's major version. */
  public int version() {
    try {
      return connection().getMetaData().getDatabaseMajorVersion();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Runs a statement and ignores its result. */
  public void execute(String sql) {
    try (Statement statement = connection().createStatement()) {
      statement.setEscapeProcessing(false);
      session.setCancelAction(statement::cancel);
      statement.execute(sql);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Runs a query with a small result. */
  public <T> List<T> query(String sql, RowMapper<T> mapper, String... parameters) {
    try (PreparedStatement statement = connection().prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      session.setCancelAction(statement::cancel);
      List<T> result = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          result.add(mapper.map(rows));
        }
      }
      return result;
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Returns the history file of a timeline; empty if the server no longer has it. */
  public Optional<String> findTimelineHistory(long timeline) {
    try (Statement statement = connection().createStatement();
        ResultSet rows = statement.executeQuery("TIMELINE_HISTORY " + timeline)) {
      return rows.next() ? Optional.of(rows.getString("content")) : Optional.empty();
    } catch (SQLException e) {
      if (UNDEFINED_FILE.equals(e.getSQLState())) {
        return Optional.empty();
      }
      throw failure(e);
    }
  }

  /** Returns the readable columns of a table, with the names and types that they have in Weir. */
  public Optional<ExternalTableColumns> findColumns(String schema, String table) {
    try {
      return ExternalCatalog.findColumns(settings, session, new TableName(schema, table));
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Returns the failure for a row above {@link #ROW_BYTES_MAX}. */
  public WeirException rowTooLarge() {
    return new WeirException(
        ErrorCode.BODY_TOO_LARGE,
        "a row in the database of the connection %s is larger than %d MiB"
            .formatted(settings.name(), ROW_BYTES_MAX >> 20),
        "Shorten or delete the row, or exclude its large column in postgres.tableOptions.");
  }

  /** Translates a failure of this connection. The result contains no credentials. */
  public WeirException failure(SQLException e) {
    if (e.getCause() instanceof PostgresMessageLimit.ExceededException) {
      return rowTooLarge();
    }
    String message =
        "replication from the connection %s failed: %s"
            .formatted(settings.name(), ExternalFailures.redactedMessage(e, properties));
    return switch (String.valueOf(e.getSQLState())) {
      case "42501" ->
          new WeirException(
              ErrorCode.PERMISSION_DENIED,
              message,
              "The database user needs the REPLICATION attribute (on Amazon RDS, the role"
                  + " rds_replication) and SELECT on all rows of the"
                  + " tables. Unless the Stream names a publication, it also needs CREATE on the"
                  + " database and must own the tables.");
      case "53400" ->
          new WeirException(
              ErrorCode.UNAVAILABLE,
              message,
              "Raise max_replication_slots. A Stream needs one slot, and a second during a copy.");
      // Concurrent DDL or an invalidated slot. The next attempt reports the cause, if it persists.
      case "42P01", "42703", "42704", "55000", "55006", "40P01" ->
          new WeirException(ErrorCode.UNAVAILABLE, message);
      default -> ExternalFailures.of(settings, e, properties);
    };
  }

  @Override
  public void close() {
    interruptCheck.stop();
    try {
      session.close();
    } catch (SQLException expected) {
      // The connection is already broken.
    }
  }
}
