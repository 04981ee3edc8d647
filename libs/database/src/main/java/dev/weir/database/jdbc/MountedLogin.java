package dev.weir.database.jdbc;

import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.component.SecretFiles;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Logs in to a database server with the current credentials of a mounted Secret. */
final class MountedLogin {
  /** The driver property that holds the Secret's directory. */
  static final String SECRET_FOLDER = "weir.secretFolder";

  private static final String USERNAME = "username";
  private static final MountedCredential PASSWORD = MountedCredential.DATABASE;

  private MountedLogin() {}

  /** One attempt to connect. */
  @FunctionalInterface
  interface Attempt {
    @Nullable Connection connect(@Nullable Properties properties) throws SQLException;
  }

  /**
   * Connects with the Secret's credentials, or with the given ones if there is no Secret.
   *
   * @param invalidPassword the SQL state with which the server rejects a password
   */
  static @Nullable Connection connect(
      @Nullable Properties given, String invalidPassword, Attempt attempt) throws SQLException {
    if (given == null || !given.containsKey(SECRET_FOLDER)) {
      return attempt.connect(given);
    }
    Map<String, String> secret = read(Path.of(given.getProperty(SECRET_FOLDER)));
    Properties properties = new Properties();
    properties.putAll(given);
    if (secret.containsKey(USERNAME)) {
      properties.put("user", secret.get(USERNAME));
    }
    // Try the previous password first: once the server rejects it, the current one is valid.
    if (secret.containsKey(PASSWORD.previous())) {
      properties.put("password", secret.get(PASSWORD.previous()));
      try {
        return attempt.connect(properties);
      } catch (SQLException e) {
        if (!invalidPassword.equals(e.getSQLState())) {
          throw e;
        }
      }
    }
    if (secret.containsKey(PASSWORD.key())) {
      properties.put("password", secret.get(PASSWORD.key()));
    }
    return attempt.connect(properties);
  }

  private static Map<String, String> read(Path folder) throws SQLException {
    try {
      return SecretFiles.read(folder, List.of(USERNAME, PASSWORD.key(), PASSWORD.previous()));
    } catch (UncheckedIOException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }
}
