package dev.weir.contracts.testing;

import dev.weir.contracts.config.DatabaseConfig;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A database on the JVM's shared PostgreSQL server, which accepts any password for the superuser
 * {@code postgres}. A database that is not closed exists until the JVM exits.
 */
public final class TestingPostgresDatabase implements AutoCloseable {
  private static final String USER = "postgres";
  private static final AtomicInteger DATABASES = new AtomicInteger();

  /** The default is 10 s, and the server starts while other test JVMs compete for the cores. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  // EmbeddedPostgres creates and deletes its own data directory.
  private static final SharedServer<EmbeddedPostgres> SERVER =
      new SharedServer<>(
          directory ->
              EmbeddedPostgres.builder()
                  .setPort(TestingPorts.findFree())
                  .setPGStartupWait(START_TIMEOUT)
                  .start(),
          EmbeddedPostgres::close);

  private final String name = "weir" + DATABASES.incrementAndGet();

  private TestingPostgresDatabase(String template) {
    administer("CREATE DATABASE " + name + " TEMPLATE " + template);
  }

  /** Creates an empty database. */
  public static TestingPostgresDatabase create() {
    return new TestingPostgresDatabase("template0");
  }

  /** Creates a copy of this database, which must have no open connections. */
  public TestingPostgresDatabase copy() {
    return new TestingPostgresDatabase(name);
  }

  public String name() {
    return name;
  }

  public int port() {
    return SERVER.get().getPort();
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port() + "/" + name;
  }

  /** Returns the settings of this database as a metadata DB. */
  public DatabaseConfig config(int connectionsMax) {
    return new DatabaseConfig(url(), USER, USER, null, connectionsMax);
  }

  /** Opens a superuser connection. */
  public Connection connect() throws SQLException {
    return SERVER.get().getDatabase(USER, name).getConnection();
  }

  /** Drops the database and terminates its connections. */
  @Override
  public void close() {
    administer("DROP DATABASE " + name + " WITH (FORCE)");
  }

  private static void administer(String sql) {
    try (Connection connection = SERVER.get().getPostgresDatabase().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql + " failed", e);
    }
  }
}
