package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.storage.PutCondition;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.arrow.driver.jdbc.ArrowFlightJdbcDriver;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs every kind of statement on every protocol, inside and outside a transaction. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class EveryStatementIT {
  private static TestingPostgresDatabase postgres;

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private final SoftAssertions softly = new SoftAssertions();
  private TestingCalls user;
  private String name;
  private int statements;

  /** A line of every-statement.txt, which explains the flags. */
  private record Example(String flags, String sql) {
    boolean has(String flag) {
      return flags.contains(flag);
    }
  }

  @BeforeAll
  static void start() throws IOException {
    postgres = TestingPostgresDatabase.create();
  }

  @AfterAll
  static void stop() throws IOException {
    postgres.close();
  }

  @Test
  void shouldHaveAnExampleOfEveryKind() throws IOException {
    // The other examples run between these three statements.
    List<Object> covered =
        Stream.concat(
                Stream.of("BEGIN", "COMMIT", "ROLLBACK"),
                examples("any").stream().map(Example::sql))
            .flatMap(sql -> CommandParser.parse(sql).stream())
            .<Object>map(command -> command instanceof Enum<?> ? command : command.getClass())
            .toList();

    assertThat(covered).containsAll(kinds(Command.class).toList());
  }

  private static Stream<Object> kinds(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of((Object[]) type.getEnumConstants());
    }
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(EveryStatementIT::kinds)
        : Stream.of(type);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"rest,false", "flight,true", "pg,true"})
  void shouldFollowTheRulesInTheOtherCombinations(String protocol, boolean inTransaction)
      throws Exception {
    shouldFollowTheRulesOfEveryStatement(protocol, inTransaction);
  }

  @ParameterizedTest
  @CsvSource({"rest,true", "flight,false", "pg,false"})
  void shouldFollowTheRulesOfEveryStatement(String protocol, boolean inTransaction)
      throws Exception {
    Path secret = Files.createDirectories(node.folder().root().resolve("secrets/statements"));
    Files.writeString(secret.resolve("username"), "postgres");
    Files.writeString(secret.resolve("password"), "postgres");
    var unused =
        node.store()
            .put(
                "statements/rows.csv",
                "id,n\n3,3\n".getBytes(StandardCharsets.UTF_8),
                PutCondition.NONE);
    signIn("every_" + protocol + "_" + inTransaction, " ADMIN");
    try (Connection connection = connect(protocol)) {
      TestingProtocol session = open(connection);
      for (Example example : examples(name)) {
        if (example.has("S") && protocol.equals("pg")) {
          continue;
        }
        boolean refused = inTransaction && example.has("X");
        if (inTransaction) {
          // Under READ COMMITTED, the warehouse's transaction would begin only with a write.
          control(
              session, protocol.equals("pg") ? "BEGIN ISOLATION LEVEL REPEATABLE READ" : "BEGIN");
          verify(session, example, refused);
          control(session, refused ? "ROLLBACK" : "COMMIT");
        }
        if (refused || !inTransaction) {
          verify(session, example, false);
        }
      }
    } finally {
      admin().succeed("DROP USER " + name);
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "flight", "pg"})
  void shouldRecordRefusedStatementsWithoutCredentials(String protocol) throws Exception {
    signIn("refused_" + protocol, "");
    try (Connection connection = connect(protocol)) {
      TestingProtocol session = open(connection);
      for (String sql :
          List.of(
              "SELEKT 1",
              "SELECT * FROM nowhere",
              "CREATE ROLE denied",
              "CREATE USER u PASSWORD 'tangerine'",
              "CREATE CONNECTION c AS '{\"password\": \"tangerine\"}'")) {
        String mark = nextMark();
        softly.assertThatThrownBy(() -> session.run(mark + sql)).isInstanceOf(SQLException.class);
        softly.assertThat(recordedStates(mark)).as(sql).containsExactly("FAILED");
      }
      softly.assertThat(user.call("GET /queries").toString()).doesNotContain("tangerine");
    } finally {
      admin().succeed("DROP USER " + name);
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flight", "pg"})
  void shouldCountNoRowsForASkippedCreateTableAs(String protocol) throws Exception {
    signIn("skipping_" + protocol, " ADMIN");
    try (Connection connection = connect(protocol);
        PreparedStatement create =
            connection.prepareStatement(
                "CREATE TABLE IF NOT EXISTS " + name + " AS SELECT 1 AS id")) {
      assertThat(create.executeUpdate()).isEqualTo(1);
      assertThat(create.executeUpdate()).isZero();
    } finally {
      admin().succeed("DROP TABLE IF EXISTS " + name);
      admin().succeed("DROP USER " + name);
    }
  }

  @Test
  void shouldRefreshOnceAndReturnTheRowOnFlightSql() throws Exception {
    signIn("refreshing", " ADMIN");
    admin().succeed("CREATE TABLE refreshing_source AS SELECT 1 AS id");
    admin()
        .succeed("CREATE DYNAMIC TABLE refreshing TARGET_LAG = '1 day' AS FROM refreshing_source");
    String mark = nextMark();
    try (Connection connection = connect("flight");
        PreparedStatement refresh =
            connection.prepareStatement(mark + "ALTER DYNAMIC TABLE refreshing REFRESH");
        ResultSet row = refresh.executeQuery()) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString("refresh_mode")).isEqualTo("NONE");
      assertThat(recordedStates(mark)).containsExactly("SUCCEEDED");
    } finally {
      admin().succeed("DROP TABLE refreshing");
      admin().succeed("DROP TABLE refreshing_source");
      admin().succeed("DROP USER " + name);
    }
  }

  private void control(TestingProtocol session, String sql) throws SQLException {
    TestingProtocol.Columns columns = session.run(sql);
    softly.assertThat(columns.described()).as(sql).isEqualTo(columns.returned());
  }

  private void verify(TestingProtocol session, Example example, boolean refused) {
    String sql = example.sql();
    String mark = nextMark();
    boolean fails =
        refused
            || example.has("F")
            || (example.has("D") && session instanceof TestingProtocol.Rest);
    long audited = countAuditEntries(sql);
    try {
      TestingProtocol.Columns columns = session.run(mark + sql);
      softly.assertThat(columns.described()).as(sql).isEqualTo(columns.returned());
      softly
          .assertThat(!columns.returned().isEmpty())
          .as("%s has columns", sql)
          .isEqualTo(example.has("R") || session instanceof TestingProtocol.Rest);
      softly.assertThat(fails).as("%s succeeded", sql).isFalse();
      if (sql.startsWith("INSERT")) {
        // In a transaction, the PostgreSQL port runs an INSERT just before the next statement.
        TestingProtocol.Columns unused = session.run("SELECT 1");
      }
    } catch (SQLException failure) {
      softly.assertThat(fails).as("%s failed: %s", sql, failure).isTrue();
      softly
          .assertThat(failure.getMessage().contains(" a transaction"))
          .as("%s: %s", sql, failure)
          .isEqualTo(refused);
    }
    softly
        .assertThat(countAuditEntries(sql) - audited)
        .as("audit entries of %s", sql)
        .isEqualTo(example.has("A") ? 1 : 0);
    softly
        .assertThat(recordedStates(mark))
        .as("history of %s", sql)
        .isEqualTo(example.has("P") ? List.of() : List.of(fails ? "FAILED" : "SUCCEEDED"));
  }

  /** Returns a comment that identifies a statement in the history, even after redaction. */
  private String nextMark() {
    return "/* " + name + " " + ++statements + " */ ";
  }

  private List<String> recordedStates(String mark) {
    // A driver can receive the last row before the statement has finished.
    return user.call("GET /queries?limit=20")
        .valueStream()
        .filter(query -> query.path("sql").asText().startsWith(mark))
        .map(query -> user.api().await(query.path("id").asText()).path("state").asText())
        .toList();
  }

  private long countAuditEntries(String sql) {
    String kind = CommandParser.parse(sql).map(Command::kind).orElse("SELECT");
    return user.audit(
            "user=" + name + "&action=" + kind.toLowerCase(Locale.ROOT).replace(" ", "%20"))
        .size();
  }

  private List<Example> examples(String run) throws IOException {
    String cluster = admin().rows("SHOW CLUSTERS").at("/0/0").asText();
    try (InputStream file = getClass().getResourceAsStream("/every-statement.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .replace("@", run)
          .replace("$DATABASE", postgres.name())
          .replace("$PORT", String.valueOf(postgres.port()))
          .replace("$CLUSTER", cluster)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" +", 2))
          .map(parts -> new Example(parts[0], parts[1]))
          .toList();
    }
  }

  private TestingApi admin() {
    return new TestingApi(base, node.adminToken());
  }

  private void signIn(String newUser, String options) {
    name = newUser;
    admin().succeed("CREATE USER " + name + options);
    user =
        new TestingCalls(
            new TestingApi(base, TestingApi.newToken(name, node.meta()).getToken()), Map.of());
  }

  private TestingProtocol open(@Nullable Connection connection) {
    return connection == null
        ? new TestingProtocol.Rest(user.api())
        : new TestingProtocol.Driver(connection);
  }

  private @Nullable Connection connect(String protocol) throws SQLException {
    String token = user.api().token();
    return switch (protocol) {
      case "flight" ->
          new ArrowFlightJdbcDriver()
              .connect(
                  "jdbc:arrow-flight-sql://127.0.0.1:"
                      + node.flightPort()
                      + "/?useEncryption=false&autocommit=true&token="
                      + token,
                  new Properties());
      case "pg" ->
          new org.postgresql.Driver()
              .connect(
                  "jdbc:"
                      + node.postgresUrl().replaceFirst("postgres$", "weir")
                      + "?user="
                      + name
                      + "&password="
                      + token,
                  new Properties());
      default -> null;
    };
  }
}
