package dev.weir.database.jdbc;

import dev.weir.contracts.config.MySqlUrl;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The driver for MySQL and MariaDB, with credentials that are read from a mounted Secret for each
 * connection. Open connections outlast a change of the password. Thread-safe.
 */
public final class ReloadingMySqlDriver implements Driver {
  private static final String ACCESS_DENIED = "28000";

  private final Driver delegate = new org.mariadb.jdbc.Driver();

  @Override
  public @Nullable Connection connect(String url, @Nullable Properties given) throws SQLException {
    String normalized = MySqlUrl.normalize(url);
    return MountedLogin.connect(
        given, ACCESS_DENIED, properties -> delegate.connect(normalized, properties));
  }

  @Override
  public boolean acceptsURL(String url) {
    return MySqlUrl.hasScheme(url);
  }

  @Override
  public DriverPropertyInfo[] getPropertyInfo(String url, Properties given) throws SQLException {
    return delegate.getPropertyInfo(MySqlUrl.normalize(url), given);
  }

  @Override
  public int getMajorVersion() {
    return delegate.getMajorVersion();
  }

  @Override
  public int getMinorVersion() {
    return delegate.getMinorVersion();
  }

  @Override
  public boolean jdbcCompliant() {
    return delegate.jdbcCompliant();
  }

  @Override
  public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
    return delegate.getParentLogger();
  }
}
