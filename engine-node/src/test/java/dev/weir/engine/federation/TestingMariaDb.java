package dev.weir.engine.federation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.mariadb.jdbc.Driver;

/**
 * A real local MariaDB with a database {@code shop} and the same user as {@link TestingPostgres}.
 */
final class TestingMariaDb implements AutoCloseable {
  private static final String USERS =
      """
      CREATE DATABASE shop CHARACTER SET utf8mb4;
      CREATE USER '%s'@'%%' IDENTIFIED BY '%s';
      GRANT SELECT ON shop.* TO '%1$s'@'%%';
      CREATE USER 'owner'@'%%' IDENTIFIED BY 'owner';
      GRANT ALL ON *.* TO 'owner'@'%%';
      """
          .formatted(TestingPostgres.USER, TestingPostgres.PASSWORD);

  private final Process process;
  private final int port;

  private TestingMariaDb(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Starts a server with its data in {@code folder}. */
  static TestingMariaDb start(Path folder) throws Exception {
    Path program =
        first(
            Stream.concat(Stream.of(System.getenv("PATH").split(":")), Stream.of("/usr/sbin")),
            "mariadbd");
    Path texts =
        first(Stream.of("/usr/share/mysql", "/usr/share/mariadb"), "mysql_system_tables.sql");
    assumeTrue(
        program != null && texts != null,
        "NOT TESTED: there is no MariaDB here (Debian: apt-get install mariadb-server-core)");
    Files.createDirectories(folder);
    int port = TestingPorts.findFree();
    List<String> command =
        List.of(
            program.toString(),
            "--no-defaults",
            "--datadir=" + folder,
            "--user=" + System.getProperty("user.name"),
            "--lc-messages-dir=" + texts.getParent(),
            "--debug-no-sync",
            "--skip-innodb",
            "--default-storage-engine=Aria");
    Path tables = folder.resolveSibling("tables.sql");
    Files.writeString(
        tables,
        "CREATE DATABASE mysql;\nUSE mysql;\n"
            + Files.readString(texts)
            + Files.readString(texts.resolveSibling("mysql_system_tables_data.sql")));
    int created =
        process(command, folder, "--bootstrap").redirectInput(tables.toFile()).start().waitFor();
    if (created != 0) {
      throw new IOException("mariadbd --bootstrap ended with " + created + ": " + log(folder));
    }
    Path users = Files.writeString(folder.resolveSibling("users.sql"), USERS);
    Process process =
        process(
                command,
                folder,
                "--init-file=" + users,
                "--socket=socket",
                "--default-time-zone=-08:00",
                "--bind-address=127.0.0.1",
                "--port=" + port)
            .start();
    TestingMariaDb server = new TestingMariaDb(process, port);
    while (!server.isUp()) {
      if (!process.isAlive()) {
        throw new IOException("mariadbd ended with " + process.exitValue() + ": " + log(folder));
      }
      Thread.sleep(20);
    }
    return server;
  }

  private static Path first(Stream<String> folders, String file) {
    return folders
        .map(folder -> Path.of(folder, file))
        .filter(Files::exists)
        .findFirst()
        .orElse(null);
  }

  private static ProcessBuilder process(List<String> command, Path folder, String... more) {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(more));
    return new ProcessBuilder(all)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolveSibling("mariadb.log").toFile());
  }

  private static String log(Path folder) throws IOException {
    return Files.readString(folder.resolveSibling("mariadb.log"));
  }

  int port() {
    return port;
  }

  private boolean isUp() {
    try (Connection connection = connect()) {
      return connection != null;
    } catch (SQLException notYet) {
      return false;
    }
  }

  private Connection connect() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", "owner");
    properties.setProperty("password", "owner");
    properties.setProperty("allowMultiQueries", "true");
    return new Driver().connect("jdbc:mariadb://127.0.0.1:" + port + "/shop", properties);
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
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
