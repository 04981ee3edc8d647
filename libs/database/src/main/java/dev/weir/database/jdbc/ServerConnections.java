package dev.weir.database.jdbc;

import dev.weir.contracts.config.DatabaseConfig;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/** The product-specific settings of connections to a database server. Immutable. */
public interface ServerConnections {
  /** The driver property that limits the wait for a response. Its unit depends on the driver. */
  String SOCKET_TIMEOUT = "socketTimeout";

  /** Returns the name of the database product. */
  String product();

  /**
   * Returns whether a pooler such as PgBouncer may give each transaction a different server
   * session.
   */
  boolean isProxied();

  /** Returns the driver properties, without credentials. */
  Map<String, String> properties();

  /** Opens a connection outside the pool, for trivial statements. */
  Connection open() throws SQLException;

  /** Fails unless the server responds and accepts writes. */
  void probe(Connection connection) throws SQLException;

  /** Opens a connection with the configured credentials. */
  static Connection open(Driver driver, DatabaseConfig config, Map<String, String> given)
      throws SQLException {
    Properties properties = new Properties();
    properties.putAll(given);
    if (config.user() != null) {
      properties.put("user", config.user());
    }
    if (config.password() != null) {
      properties.put("password", config.password());
    }
    Connection connection = driver.connect(config.url(), properties);
    if (connection == null) {
      throw new SQLException("The JDBC URL is not valid.");
    }
    return connection;
  }
}
