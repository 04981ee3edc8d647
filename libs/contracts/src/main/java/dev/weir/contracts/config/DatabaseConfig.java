package dev.weir.contracts.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Connection settings of the metadata database.
 *
 * @param url JDBC URL: H2 in standalone mode; PostgreSQL, MySQL or MariaDB in a cluster
 * @param user user name; null to send none
 * @param password password; null to send none
 * @param caFile PEM file of the CAs that verify the server; null to use the TLS settings of the URL
 * @param connectionsMax size of the connection pool, at least 1
 * @param secretFolder a mounted Secret whose current {@code username} and {@code password} override
 *     the given ones for each new connection to a server; null for none
 */
public record DatabaseConfig(
    String url,
    @Nullable String user,
    @Nullable String password,
    @Nullable Path caFile,
    int connectionsMax,
    @Nullable Path secretFolder) {

  public static final int CONNECTIONS_MAX_DEFAULT = 16;

  /** Creates settings with fixed credentials. */
  public DatabaseConfig(
      String url,
      @Nullable String user,
      @Nullable String password,
      @Nullable Path caFile,
      int connectionsMax) {
    this(url, user, password, caFile, connectionsMax, null);
  }

  /**
   * Returns the settings for the embedded H2 database of standalone mode, stored in {@code folder}.
   * Only one process can open it at a time.
   *
   * <p>Commits are written before they are acknowledged, so a killed process loses none. The {@code
   * async:} prefix in the JDBC URL keeps the database file open when a thread is interrupted, which
   * happens when a query is cancelled.
   */
  public static DatabaseConfig onDisk(Path folder) {
    return new DatabaseConfig(
        "jdbc:h2:async:"
            + folder.toAbsolutePath().resolve("web")
            + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0",
        null,
        null,
        null,
        CONNECTIONS_MAX_DEFAULT);
  }

  /** Omits the password, because records may be logged. */
  @Override
  public String toString() {
    return "DatabaseConfig[url=" + url + ", user=" + user + "]";
  }
}
