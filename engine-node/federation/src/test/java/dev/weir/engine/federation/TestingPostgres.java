package dev.weir.engine.federation;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A real local PostgreSQL in the time zone Pacific/Auckland, with a password-protected user {@code
 * reader}.
 */
final class TestingPostgres implements AutoCloseable {
  static final String USER = "reader";
  static final String PASSWORD = "open-sesame";

  private final EmbeddedPostgres server;
  private final Path folder;

  /** Starts a server with its data in {@code folder}. */
  TestingPostgres(Path folder) throws IOException, SQLException {
    this.folder = folder;
    server =
        EmbeddedPostgres.builder()
            .setDataDirectory(folder)
            .setServerConfig("timezone", "Pacific/Auckland")
            .setServerConfig("log_timezone", "UTC")
            .start();
    run("CREATE ROLE reader LOGIN PASSWORD 'open-sesame'");
    Path rules = folder.resolve("pg_hba.conf");
    Files.writeString(
        rules, "host all reader 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
    run("SELECT pg_reload_conf()");
  }

  int port() {
    return server.getPort();
  }

  /** Changes the server's configuration file and waits until new sessions see the value. */
  private void configure(String name, String value) throws SQLException {
    run("ALTER SYSTEM SET " + name + " = '" + value + "'");
    String loaded = queryValue("SELECT pg_conf_load_time()");
    run("SELECT pg_reload_conf()");
    while (queryValue("SELECT pg_conf_load_time()").equals(loaded)) {
      Thread.onSpinWait();
    }
  }

  /** Enables TLS with the self-signed certificate {@code server.crt} in the data directory. */
  void enableTls() throws IOException, InterruptedException, SQLException {
    String command =
        "openssl req -x509 -newkey rsa:2048 -nodes -days 1 -keyout server.key -out server.crt"
            + " -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1";
    Process openssl = new ProcessBuilder(command.split(" ", -1)).directory(folder.toFile()).start();
    if (openssl.waitFor() != 0) {
      throw new IOException("openssl ended with " + openssl.exitValue());
    }
    configure("ssl", "on");
  }

  /** Opens a superuser connection. */
  Connection connect() throws SQLException {
    return server.getPostgresDatabase().getConnection();
  }

  /** Runs statements as the superuser. */
  void run(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the first value of a query's result. */
  String queryValue(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
