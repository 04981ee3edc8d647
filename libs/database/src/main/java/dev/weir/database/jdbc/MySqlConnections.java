package dev.weir.database.jdbc;

import dev.weir.contracts.config.DatabaseConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The driver properties of connections to MySQL or MariaDB. They give each session the semantics
 * that the repositories expect, whatever the server's defaults are. A parameter of the JDBC URL
 * overrides the property of the same name. Immutable.
 */
public final class MySqlConnections implements ServerConnections {
  /** Also limits the login. */
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  /** A last resort when a single connection is lost, as in {@link PostgresConnections}. */
  private static final int SOCKET_TIMEOUT_MILLIS = 120_000;

  /**
   * Strict mode rejects a value that is too long instead of truncating it. Sorting and grouping
   * compare only the first {@code max_sort_length} bytes of a string. The server drops a client
   * that reads nothing for {@code net_write_timeout} seconds, as a backup may.
   */
  private static final String SESSION =
      "SET SESSION sql_mode = 'STRICT_ALL_TABLES,ANSI_QUOTES,PIPES_AS_CONCAT,NO_ENGINE_SUBSTITUTION',"
          + " max_sort_length = 4096, net_write_timeout = 600, collation_connection = '%s'";

  private static final Set<String> OFF = Set.of("0", "OFF");

  private final DatabaseConfig config;
  private final boolean mariaDb;
  private final long packetBytesMax;

  private MySqlConnections(DatabaseConfig config, boolean mariaDb, long packetBytesMax) {
    this.config = config;
    this.mariaDb = mariaDb;
    this.packetBytesMax = packetBytesMax;
  }

  /** Connects once to find out the product and its limit on the size of a statement. */
  public static MySqlConnections discover(DatabaseConfig config) throws SQLException {
    try (Connection connection = open(config)) {
      return JdbcStatements.find(
              connection,
              "SELECT VERSION(), @@max_allowed_packet",
              row ->
                  new MySqlConnections(
                      config, row.getString(1).contains("MariaDB"), row.getLong(2)))
          .orElseThrow();
    }
  }

  @Override
  public String product() {
    return mariaDb ? "MariaDB" : "MySQL";
  }

  @Override
  public boolean isProxied() {
    return false;
  }

  /** Returns the binary collation. Both products' {@code utf8mb4_bin} ignores trailing spaces. */
  public String collation() {
    return mariaDb ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
  }

  @Override
  public Map<String, String> properties() {
    Map<String, String> properties = loginProperties(config);
    properties.put(SOCKET_TIMEOUT, Integer.toString(SOCKET_TIMEOUT_MILLIS));
    properties.put("initSql", SESSION.formatted(collation()));
    // The default of H2 and PostgreSQL. Under REPEATABLE READ, a transaction that has waited for a
    // row lock would still read the rows from before it.
    properties.put("transactionIsolation", "READ-COMMITTED");
    // Bulk statements report no row count for each entry of a batch.
    properties.put("useBulkStmts", "false");
    properties.put("useBulkStmtsForInserts", "false");
    // Let the driver refuse a statement that is too large; the server would just disconnect.
    properties.put("maxAllowedPacket", Long.toString(packetBytesMax));
    properties.put("nullDatabaseMeansCurrent", "true");
    return properties;
  }

  private static Map<String, String> loginProperties(DatabaseConfig config) {
    Map<String, String> properties = new HashMap<>();
    properties.put("connectTimeout", Integer.toString(CONNECT_TIMEOUT_MILLIS));
    properties.put(SOCKET_TIMEOUT, Integer.toString(CONNECT_TIMEOUT_MILLIS));
    properties.put("allowLocalInfile", "false");
    properties.put("permitRedirect", "false");
    // The driver has no mode that uses TLS only if the server offers it.
    properties.put("sslMode", config.caFile() == null ? "trust" : "verify-full");
    if (config.caFile() != null) {
      properties.put("serverSslCert", config.caFile().toString());
    }
    if (config.secretFolder() != null) {
      properties.put(MountedLogin.SECRET_FOLDER, config.secretFolder().toString());
    }
    return properties;
  }

  @Override
  public Connection open() throws SQLException {
    return open(config);
  }

  private static Connection open(DatabaseConfig config) throws SQLException {
    return ServerConnections.open(new ReloadingMySqlDriver(), config, loginProperties(config));
  }

  @Override
  public void probe(Connection connection) throws SQLException {
    boolean writable =
        JdbcStatements.find(
                connection,
                "SELECT @@read_only, @@innodb_read_only",
                row -> OFF.contains(row.getString(1)) && OFF.contains(row.getString(2)))
            .orElseThrow();
    if (!writable) {
      throw new SQLException("The " + product() + " server is read-only.");
    }
  }
}
