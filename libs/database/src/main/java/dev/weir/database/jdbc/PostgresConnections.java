package dev.weir.database.jdbc;

import dev.weir.contracts.config.DatabaseConfig;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.postgresql.PGConnection;

/**
 * The driver properties of connections to PostgreSQL. A parameter of the JDBC URL overrides the
 * property of the same name. Immutable.
 */
public final class PostgresConnections implements ServerConnections {
  private static final int CONNECT_TIMEOUT_SECONDS = 3;
  private static final int LOGIN_TIMEOUT_SECONDS = 5;

  /**
   * Socket timeout, as a last resort when a single connection is lost. {@link ServerMonitor}
   * detects the loss of the whole server sooner.
   */
  private static final int SOCKET_TIMEOUT_SECONDS = 120;

  private final DatabaseConfig config;
  private final boolean proxied;

  private PostgresConnections(DatabaseConfig config, boolean proxied) {
    this.config = config;
    this.proxied = proxied;
  }

  /** Connects once to find out whether the URL points at a connection pooler. */
  public static PostgresConnections discover(DatabaseConfig config) throws SQLException {
    try (Connection connection = new PostgresConnections(config, true).open()) {
      // Detect a connection pooler by comparing process IDs: a pooler reports a fake backend
      // process ID at login.
      int announced = connection.unwrap(PGConnection.class).getBackendPID();
      int actual =
          JdbcStatements.find(connection, "SELECT pg_backend_pid()", row -> row.getInt(1))
              .orElseThrow();
      return new PostgresConnections(config, announced != actual);
    }
  }

  @Override
  public String product() {
    return "PostgreSQL";
  }

  @Override
  public boolean isProxied() {
    return proxied;
  }

  @Override
  public Map<String, String> properties() {
    Map<String, String> properties = new HashMap<>();
    properties.put("connectTimeout", Integer.toString(CONNECT_TIMEOUT_SECONDS));
    properties.put(SOCKET_TIMEOUT, Integer.toString(SOCKET_TIMEOUT_SECONDS));
    // Limit the login time. The pool opens all connections on one thread, so a login that hangs
    // would block all others.
    properties.put("loginTimeout", Integer.toString(LOGIN_TIMEOUT_SECONDS));
    properties.put("tcpKeepAlive", "true");
    // Accept only the primary server: after a failover, a host name may still resolve to the former
    // primary.
    properties.put("targetServerType", "primary");
    if (proxied) {
      // Disable server-side prepared statements. They belong to one server session, and a pooler
      // may use a different session for each transaction.
      properties.put("prepareThreshold", "0");
    }
    if (config.caFile() != null) {
      properties.put("sslmode", "verify-full");
      properties.put("sslrootcert", config.caFile().toString());
    }
    if (config.secretFolder() != null) {
      properties.put(MountedLogin.SECRET_FOLDER, config.secretFolder().toString());
    }
    return properties;
  }

  @Override
  public Connection open() throws SQLException {
    Map<String, String> properties = properties();
    // Use a short socket timeout, so that the driver's login thread ends after a login times out.
    // This is safe because these connections run only trivial statements.
    properties.put(SOCKET_TIMEOUT, Integer.toString(LOGIN_TIMEOUT_SECONDS));
    return ServerConnections.open(new ReloadingPostgresDriver(), config, properties);
  }

  @Override
  public void probe(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
      if (row.next() && row.getBoolean(1)) {
        throw new SQLException("The PostgreSQL server is a read-only standby.");
      }
    }
  }
}
