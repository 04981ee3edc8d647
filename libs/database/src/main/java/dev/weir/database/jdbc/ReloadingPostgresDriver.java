package dev.weir.database.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * The PostgreSQL driver, with credentials that are read from a mounted Secret for each connection.
 * Open connections outlast a change of the password. Thread-safe.
 */
public final class ReloadingPostgresDriver extends Driver {
  private static final String INVALID_PASSWORD = "28P01";

  @Override
  public @Nullable Connection connect(String url, @Nullable Properties given) throws SQLException {
    return MountedLogin.connect(
        given, INVALID_PASSWORD, properties -> super.connect(url, properties));
  }
}
