package dev.weir.contracts.testing;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.weir.contracts.config.DatabaseConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A real MariaDB or MySQL server on the loopback address. Its defaults differ from those that Weir
 * needs: a time zone other than UTC, no strict mode, and a case-insensitive collation. MariaDB's
 * JDBC driver must be on the class path.
 */
public final class TestingMySqlServer implements AutoCloseable {
  /** The name and the password of a user who has all privileges. */
  public static final String OWNER = "owner";

  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final String MYSQL_VERSION = "8.4.2";
  private static final String CREATE_OWNER =
      """
      CREATE USER IF NOT EXISTS 'owner'@'%' IDENTIFIED BY 'owner';
      GRANT ALL ON *.* TO 'owner'@'%' WITH GRANT OPTION;
      """;

  private static final SharedServer<TestingMySqlServer> MARIADB =
      new SharedServer<>(TestingMySqlServer::startMariaDb, TestingMySqlServer::close);
  private static final SharedServer<TestingMySqlServer> MYSQL =
      new SharedServer<>(TestingMySqlServer::startMySql, TestingMySqlServer::close);

  private final Path folder;
  private final List<String> command;
  private final int port = TestingPorts.findFree();
  private final AtomicInteger databases = new AtomicInteger();
  private Process process;

  private TestingMySqlServer(Path folder, List<String> command) {
    this.folder = folder;
    this.command = command;
  }

  /** Returns the JVM's shared MariaDB, or skips the test. The caller must not close it. */
  public static TestingMySqlServer sharedMariaDb() {
    return MARIADB.get();
  }

  /** Returns the JVM's shared MySQL, or skips the test. The caller must not close it. */
  public static TestingMySqlServer sharedMySql() {
    return MYSQL.get();
  }

  /** Starts the installed MariaDB with its files in {@code folder}, or skips the test. */
  public static TestingMySqlServer startMariaDb(Path folder, String... options) throws Exception {
    String missing = "there is no MariaDB here (Debian: apt-get install mariadb-server-core)";
    Path program = findProgram("mariadbd").orElseGet(() -> abort("NOT TESTED: " + missing));
    Path tables =
        find(Stream.of("/usr/share/mysql", "/usr/share/mariadb"), "mysql_system_tables.sql")
            .orElseGet(() -> abort("NOT TESTED: " + missing));
    List<String> command = command(program, folder);
    command.addAll(
        List.of(
            "--lc-messages-dir=" + tables.getParent(),
            "--debug-no-sync",
            "--innodb-log-file-size=32M"));
    Path script =
        Files.writeString(
            folder.resolve("tables.sql"),
            "CREATE DATABASE mysql;\nUSE mysql;\n"
                + Files.readString(tables)
                + Files.readString(tables.resolveSibling("mysql_system_tables_data.sql")));
    run(process(folder, command, "--bootstrap").redirectInput(script.toFile()), folder);
    command.addAll(List.of(options));
    return new TestingMySqlServer(folder, command).start();
  }

  /**
   * Starts MySQL with its files in {@code folder}. It is installed from conda-forge at first use;
   * without micromamba, the test is skipped.
   */
  private static TestingMySqlServer startMySql(Path folder) throws Exception {
    List<String> command = command(installMySql(folder).resolve("bin/mysqld"), folder);
    command.addAll(List.of("--skip-log-bin", "--innodb-doublewrite=OFF"));
    run(process(folder, command, "--initialize-insecure"), folder);
    command.addAll(List.of("--mysqlx=OFF", "--sql-require-primary-key=ON"));
    return new TestingMySqlServer(folder, command).start();
  }

  private static Path installMySql(Path folder) throws IOException, InterruptedException {
    Path home = TrinoInstallation.cache().resolve("mysql-" + MYSQL_VERSION);
    if (Files.exists(home)) {
      return home;
    }
    Path micromamba =
        findProgram("micromamba")
            .orElseGet(() -> abort("NOT TESTED: installing MySQL needs micromamba"));
    Path work = Files.createTempDirectory(Files.createDirectories(home.getParent()), "mysql");
    List<String> create =
        List.of(
            micromamba.toString(),
            "create",
            "--yes",
            "--override-channels",
            "--channel=conda-forge");
    try {
      Files.createDirectories(folder);
      Path prefix = work.resolve("prefix");
      run(process(folder, create, "--prefix=" + prefix, "mysql-server==" + MYSQL_VERSION), folder);
      Files.move(prefix, home, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Another JVM may have finished the same installation first.
      if (!Files.exists(home)) {
        throw e;
      }
    } finally {
      run(process(folder, List.of("rm", "-rf", work.toString())), folder);
    }
    return home;
  }

  private static List<String> command(Path program, Path folder) throws IOException {
    return new ArrayList<>(
        List.of(
            program.toString(),
            "--no-defaults",
            "--basedir=" + program.getParent().getParent(),
            "--datadir=" + Files.createDirectories(folder.resolve("data")),
            "--user=" + System.getProperty("user.name"),
            "--performance-schema=OFF",
            "--innodb-file-per-table=OFF",
            "--innodb-flush-log-at-trx-commit=0"));
  }

  private static Optional<Path> findProgram(String name) {
    return find(Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":")), name);
  }

  private static Optional<Path> find(Stream<String> folders, String file) {
    return folders.map(folder -> Path.of(folder, file)).filter(Files::exists).findFirst();
  }

  private static ProcessBuilder process(Path folder, List<String> command, String... more) {
    return new ProcessBuilder(Stream.concat(command.stream(), Stream.of(more)).toList())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile());
  }

  private static void run(ProcessBuilder process, Path folder)
      throws IOException, InterruptedException {
    if (process.start().waitFor() != 0) {
      throw new IOException(
          process.command() + " failed: " + Files.readString(folder.resolve("log")));
    }
  }

  /** Starts the server again after {@link #close}, with the same data and port. */
  public TestingMySqlServer start() throws IOException, InterruptedException {
    process =
        process(
                folder,
                command,
                "--init-file=" + Files.writeString(folder.resolve("owner.sql"), CREATE_OWNER),
                "--socket=socket",
                "--default-time-zone=-08:00",
                "--sql-mode=",
                "--bind-address=127.0.0.1",
                "--port=" + port)
            .start();
    Instant deadline = Instant.now().plus(START_TIMEOUT);
    while (!isUp()) {
      if (!process.isAlive() || Instant.now().isAfter(deadline)) {
        process.destroyForcibly();
        throw new IOException(
            "the server did not start: " + Files.readString(folder.resolve("log")));
      }
      Thread.sleep(20);
    }
    return this;
  }

  private boolean isUp() {
    try (Connection connection = connect("")) {
      return connection.isValid(0);
    } catch (SQLException notYet) {
      return false;
    }
  }

  public int port() {
    return port;
  }

  /** Creates an empty database and returns its name. */
  public String createDatabase() throws SQLException {
    String name = "weir" + databases.incrementAndGet();
    run("", "CREATE DATABASE " + name + " CHARACTER SET latin1");
    return name;
  }

  /** Returns the URL of a database as a metadata DB. Only MySQL has a certificate by default. */
  public String url(String database) {
    boolean tls = Files.exists(folder.resolve("data/server-cert.pem"));
    return "jdbc:mysql://127.0.0.1:" + port + "/" + database + (tls ? "" : "?sslMode=disable");
  }

  /** Returns the settings of a database as a metadata DB. */
  public DatabaseConfig config(String database) {
    return new DatabaseConfig(url(database), OWNER, OWNER, null, 12);
  }

  /** Connects as {@link #OWNER}. An empty name selects no database. */
  public Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:%s/%s?allowMultiQueries=true&allowPublicKeyRetrieval=true&sslMode=disable"
            .formatted(port, database),
        OWNER,
        OWNER);
  }

  /** Runs statements as {@link #OWNER}. */
  public void run(String database, String sql) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the first value of a query's result. */
  public String queryValue(String database, String sql) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  /** Kills the server. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
