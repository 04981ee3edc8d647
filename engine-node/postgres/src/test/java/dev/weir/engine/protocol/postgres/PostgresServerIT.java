package dev.weir.engine.protocol.postgres;

import static dev.weir.engine.protocol.postgres.TestingPostgresServer.ADA;
import static dev.weir.engine.protocol.postgres.TestingPostgresServer.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.component.TestingCertificate;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PSQLException;

/** Tests the server through pgjdbc, and with clients that misbehave. */
@Timeout(120)
class PostgresServerIT {
  private static final String ENDLESS = "SELECT count(*) FROM range(1000000000000)";
  private static final String HUGE = "SELECT range, repeat('x', 100) FROM range(1000000000)";

  @TempDir static Path folder;

  private static TestingNode node;
  private static TestingPostgresServer server;

  /** A session that stays open while other clients fail. */
  private static TestingPgClient bystander;

  @BeforeAll
  static void start() throws IOException {
    node = TestingNode.withStatements(folder);
    server = start(PostgresConfig.defaults(0));
    bystander = signIn(server);
  }

  private static TestingPostgresServer start(PostgresConfig config) throws IOException {
    return new TestingPostgresServer(node, config, hooks -> hooks);
  }

  private static PostgresConfig limits(int connections, long signInMillis, long stalledMillis) {
    return new PostgresConfig(
        "127.0.0.1", 0, null, false, connections, signInMillis, stalledMillis);
  }

  private static TestingPgClient signIn(TestingPostgresServer at) throws IOException {
    return TestingPgClient.signIn(at.port(), ADA);
  }

  @AfterEach
  void leaveNothingBehind() throws Exception {
    await(() -> running() == 0 && server.metric("weir_postgres_connections") == 1);
    assertThat(server.metric("weir_postgres_memory_bytes")).isZero();
    assertThat(bystander.query("SELECT 1")).containsExactly("T 23", "D 1", "C SELECT 1", "Z I");
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    assertThat(bystander.untilReady()).containsExactly("E 57P01", "closed");
    bystander.close();
    node.close();
  }

  @Test
  void shouldRoundTripJdbcValuesInTextAndBinary() throws SQLException {
    List<Object> values =
        List.of(
            7,
            8L,
            "it's; $1",
            true,
            1.1f,
            new BigDecimal("-0.001"),
            LocalDate.of(2024, 2, 29),
            LocalTime.of(1, 2, 3, 4_000),
            LocalDateTime.of(2024, 2, 29, 1, 2, 3),
            OffsetDateTime.parse("2024-02-29T01:02:03Z"),
            UUID.randomUUID());
    try (Connection connection = server.connect("&prepareThreshold=2");
        Statement statement = connection.createStatement()) {
      // Given
      statement.execute(
          "CREATE TABLE kinds (a INTEGER, b BIGINT, c TEXT, d BOOLEAN, e REAL, f DECIMAL(9,3),"
              + " g DATE, h TIME, i TIMESTAMP, j TIMESTAMPTZ, k UUID)");
      PreparedStatement insert =
          connection.prepareStatement("INSERT INTO kinds VALUES (?,?,?,?,?,?,?,?,?,?,?)");
      for (int i = 0; i < values.size(); i++) {
        insert.setObject(i + 1, values.get(i));
      }
      assertThat(insert.executeUpdate()).isEqualTo(1);
      PreparedStatement select =
          connection.prepareStatement("SELECT * FROM kinds WHERE g = ? AND a = ANY(?) LIMIT ?");
      select.setDate(1, java.sql.Date.valueOf("2024-02-29"));
      select.setObject(2, new int[] {6, 7});
      select.setInt(3, 5);

      // When / Then: the driver switches to binary after the threshold.
      for (int run = 0; run < 4; run++) {
        ResultSet rows = select.executeQuery();
        assertThat(rows.next()).isTrue();
        for (int i = 0; i < values.size(); i++) {
          assertThat(rows.getObject(i + 1, values.get(i).getClass())).isEqualTo(values.get(i));
        }
      }

      // The driver prepares the statement again when its columns have changed.
      statement.execute("ALTER TABLE kinds ADD COLUMN l INTEGER");
      assertThat(select.executeQuery().getMetaData().getColumnCount()).isEqualTo(12);
      assertThat(statement.executeUpdate("DELETE FROM kinds")).isEqualTo(1);
    }
  }

  @Test
  void shouldRunDescribedStatementsWhoseColumnNamesAreGenerated() throws IOException {
    short none = 0;
    assertThat(bystander.query("CREATE TABLE named AS SELECT 1 AS a, 'x' AS b"))
        .contains("C SELECT 1");
    for (String sql :
        List.of(
            "SELECT a, a, A, 1, 1, current_user FROM named",
            "SELECT $1, a, a, a AS \"A\", 2 AS a_1, a + $1, a + $1 FROM named",
            "SELECT * FROM named x, named y WHERE x.a = $1",
            "SELECT (FROM weir.default.named SELECT a), EXISTS (FROM weir.default.named)",
            "SELECT relname, relname, $1 FROM pg_class",
            "SELECT indkey, indrelid, indrelid FROM pg_index",
            "PIVOT named ON b IN ('x') USING sum(a)",
            "EXPLAIN FROM named",
            "EXPLAIN ANALYZE FROM named",
            "DESCRIBE named",
            "SUMMARIZE named",
            "SHOW TABLES",
            "SHOW timezone")) {
      bystander.send('P', "", sql, none).send('D', 'S', "");
      if (sql.contains("$1")) {
        bystander.send('B', "", "", none, (short) 1, 1, '1', none);
      } else {
        bystander.send('B', "", "", none, none, none);
      }

      assertThat(bystander.send('E', "", 0).send('S').untilReady())
          .as(sql)
          .noneMatch(message -> message.startsWith("E "));
    }
  }

  @Test
  void shouldSendDuckDbTypesWithoutLossOrRefuseThem() throws IOException {
    assertThat(
            bystander.query(
                "SELECT {'a': [1]}, [[1]], MAP {'k': 2}, 255::UTINYINT, 18446744073709551615::UBIGINT,"
                    + " 340282366920938463463374607431768211455::UHUGEINT, '101'::BIT, NULL,"
                    + " 'b'::ENUM('a', 'b'), TIMESTAMP_NS '2024-01-01 00:00:00.123456789'"))
        .contains(
            "D {\"a\":[1]}|[[1]]|{\"k\":2}|255|18446744073709551615"
                + "|340282366920938463463374607431768211455|101|null|b|2024-01-01 00:00:00.123456789");
    assertThat(bystander.query("SELECT TIMETZ '10:00:00+02'")).endsWith("E 0A000", "Z I");
    bystander.bind("", "SELECT TIMESTAMP_NS '2024-01-01 00:00:00.123456789'", true);
    assertThat(bystander.send('E', "", 0).send('S').untilReady()).endsWith("2", "E 22008", "Z I");
    short one = 1;
    int point = 600;
    bystander.send('P', "", "SELECT $1", one, point).send('B', "", "", one, one, one, 0, (short) 0);
    assertThat(bystander.send('S').untilReady()).containsExactly("1", "E 0A000", "Z I");
  }

  @Test
  void shouldCopyNestedValuesAndRefuseToRoundAny() throws Exception {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      statement.execute("CREATE TABLE nested (n DECIMAL(5,1), s STRUCT(a INTEGER, b TEXT))");
      String row = "1.5\t{\"a\":1,\"b\":\"x y\"}\n";
      StringWriter copied = new StringWriter();

      assertThat(copy.copyIn("COPY nested FROM STDIN", new StringReader(row.repeat(20_000))))
          .isEqualTo(20_000);
      assertThatThrownBy(
              () -> copy.copyIn("COPY nested (n) FROM STDIN", new StringReader("1.55\n")))
          .hasMessageContaining("without loss");
      assertThatThrownBy(
              () -> copy.copyIn("COPY nested (n) FROM STDIN", new StringReader("1\nx\n")))
          .hasMessageContaining("COPY row 2, column n");
      assertThat(copy.copyIn("COPY nested FROM STDIN", new StringReader(""))).isZero();

      assertThat(copy.copyOut("COPY nested TO STDOUT", copied)).isEqualTo(20_000);
      assertThat(copied.toString().lines().distinct()).containsExactly(row.strip());
      assertThat(folder.resolve("uploads")).isEmptyDirectory();
    }
  }

  @Test
  void shouldReportTheCodeAndPositionOfAnErrorAndRecordTheOrigin() throws SQLException {
    try (Connection connection = server.connect("&preferQueryMode=simple");
        Statement statement = connection.createStatement()) {
      PSQLException failure =
          catchThrowableOfType(
              PSQLException.class, () -> statement.execute("/* é */\nSELECT * FROM missing"));

      assertThat(failure.getSQLState()).isEqualTo("42P01");
      assertThat(failure.getServerErrorMessage().getDetail()).contains("TABLE_NOT_FOUND");
      assertThat(failure.getServerErrorMessage().getPosition()).isEqualTo(23);
      assertThat(history().getFirst().origin()).isEqualTo(Origin.POSTGRES);
    }
  }

  @Test
  void shouldRecordRefusedStatementsAsFailed() throws IOException {
    for (String sql :
        List.of(
            "CREATE INDEX ON t (lower(a))",
            "LISTEN news",
            "DECLARE c SCROLL CURSOR FOR SELECT 1",
            "SET no_such = 1",
            "SHOW no_such",
            "FETCH missing",
            "EXECUTE missing",
            "SELECT '\\q'::bytea")) {
      for (boolean simple : new boolean[] {true, false}) {
        bystander.query("SELECT 1");
        if (simple) {
          bystander.send('Q', sql);
        } else {
          bystander.bind("", sql, false).send('E', "", 0).send('S');
        }

        assertThat(bystander.untilReady()).anyMatch(message -> message.startsWith("E "));
        assertThat(history().getFirst().sql()).isEqualTo(sql);
        assertThat(history().getFirst().state()).isEqualTo(QueryState.FAILED);
      }
    }
    for (String sql : List.of("BEGIN", "SET a.b = 1; SHOW b_c", "SHOW d_e; SELECT 1", "ROLLBACK")) {
      bystander.query(sql);
    }
    assertThat(history().getFirst().sql()).isEqualTo("SHOW b_c");
  }

  @Test
  void shouldApplyTheSettingsOfTheConnection() throws SQLException {
    try (Connection connection =
            server.connect("&currentSchema=other&options=-c%20statement_timeout=50");
        Statement statement = connection.createStatement()) {
      assertThat(stateOf(() -> statement.execute(ENDLESS))).isEqualTo("57014");
      statement.execute("SET statement_timeout = 0");
      statement.execute("CREATE SCHEMA other");
      statement.execute("CREATE TABLE here AS SELECT 1 AS id");
      assertThat(statement.executeQuery("FROM other.here").next()).isTrue();
      statement.execute("SET search_path = other, public");
      assertThat(statement.getWarnings().getMessage()).contains("only the first namespace");
      assertThat(stateOf(() -> statement.execute("USE CLUSTER missing"))).isEqualTo("22023");
      assertThat(stateOf(() -> statement.execute("BEGIN ISOLATION LEVEL SERIALIZABLE")))
          .isEqualTo("22023");
    }
    assertThat(stateOf(() -> server.connect("&options=-c%20work_mem=1GB"))).isEqualTo("42704");
  }

  @Test
  void shouldRunAPortalOnlyAsFarAsTheClientFetches() throws Exception {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.setFetchSize(7_000);

      try (ResultSet rows = statement.executeQuery(HUGE)) {
        for (long expected = 0; expected < 30_000; expected++) {
          assertThat(rows.next() ? rows.getLong(1) : -1).isEqualTo(expected);
        }
        assertThat(connection.createStatement().executeQuery("SELECT 1").next()).isTrue();
        assertThat(running()).isEqualTo(1);
        assertThat(server.metric("weir_postgres_memory_bytes")).isLessThan(1 << 20);
      }
      connection.commit();

      await(() -> running() == 0);
    }
  }

  @Test
  void shouldFreeTheSlotsOfIdleCursorsAndStillReturnAllRows() throws Exception {
    try (Connection connection = server.connect();
        TestingPgClient bob = TestingPgClient.signIn(server.port(), TestingPostgresServer.BOB)) {
      // Given an idle cursor in each slot
      connection.setAutoCommit(false);
      List<ResultSet> cursors = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        Statement statement = connection.createStatement();
        statement.setFetchSize(200);
        cursors.add(statement.executeQuery("SELECT range, " + i + " FROM range(150000)"));
      }

      // When / Then
      assertThat(bob.query("SELECT count(*) FROM range(77)")).contains("D 77");
      // The owner of the cursors gets no burst slot.
      assertThat(bystander.query("SELECT count(*) FROM range(76)")).contains("D 76");
      for (ResultSet rows : cursors) {
        rows.setFetchSize(50_000);
        long count = 0;
        while (rows.next() && rows.getLong(1) == count) {
          count++;
        }
        assertThat(count).isEqualTo(150_000);
        assertThat(rows.isAfterLast()).isTrue();
      }
    }
  }

  @Test
  void shouldFreeTheSlotOfAClientThatStopsReading() throws Exception {
    List<TestingPgClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < 4; i++) {
        clients.add(signIn(server));
        clients.getLast().send('Q', "SELECT repeat('" + i + "', 4000) FROM range(5000)").flush();
        assertThat(clients.getLast().next()).startsWith("T");
      }

      assertThat(bystander.query("SELECT count(*) FROM range(78)")).contains("D 78");

      for (TestingPgClient client : clients) {
        assertThat(client.untilReady()).hasSize(5_002).endsWith("C SELECT 5000", "Z I");
      }
    } finally {
      for (TestingPgClient client : clients) {
        client.close();
      }
    }
  }

  @Test
  void shouldCancelThroughAnyGatewayButOnlyWithTheSecret() throws Exception {
    try (TestingPostgresServer other = start(PostgresConfig.defaults(0));
        TestingPgClient client = signIn(server)) {
      other.addPeer(server);
      client.send('Q', ENDLESS).flush();
      await(() -> running() == 1);
      byte[] wrong = client.key();
      wrong[wrong.length - 1]++;

      TestingPgClient.cancel(server.port(), wrong);
      assertThat(history().getFirst().state().isFinal()).isFalse();
      TestingPgClient.cancel(other.port(), client.key());

      assertThat(client.untilReady()).endsWith("E 57014", "Z I");
      TestingPgClient.cancel(server.port(), client.key());
      assertThat(client.query("SELECT 2")).contains("D 2");
    }
  }

  @Test
  void shouldStopTheQueryOfAClientThatDisconnects() throws Exception {
    for (String sql : List.of(ENDLESS, HUGE)) {
      try (TestingPgClient client = signIn(server)) {
        client.send('Q', sql).flush();
        await(() -> running() == 1);
      }
      await(() -> running() == 0);
    }
  }

  @Test
  void shouldCloseConnectionsThatStall() throws Exception {
    try (TestingPostgresServer strict = start(limits(10, 60_000, 200));
        TestingPostgresServer hasty = start(limits(10, 100, 60_000));
        TestingPgClient silent = new TestingPgClient(hasty.port());
        TestingPgClient notReading = signIn(strict);
        TestingPgClient truncated = signIn(strict);
        TestingPgClient notFetching = signIn(strict)) {
      notReading.send('Q', HUGE).flush();
      truncated.raw(Arrays.copyOf(TestingPgClient.message('Q', "x".repeat(1 << 20)), 100));
      assertThat(notFetching.bind("p", HUGE, false).send('E', "p", 1).send('H').next())
          .isEqualTo("1");

      assertThat(silent.untilReady()).containsExactly("E 08P01", "closed");
      assertThat(truncated.untilReady()).containsExactly("E 08P01", "closed");
      await(() -> strict.rejected("timeout") == 2 && running() == 0);
      assertThat(notFetching.send('E', "p", 0).send('S').untilReady()).endsWith("E 57014", "Z I");
      await(() -> strict.metric("weir_postgres_memory_bytes") == 0);
    }
  }

  @Test
  void shouldCloseTheConnectionOnAMessageThatBreaksTheProtocol() throws IOException {
    Map<String, String> signedIn =
        Map.of(
            "517fffffff",
            "E 54000",
            "5100000003",
            "E 08P01",
            "2100000004",
            "E 08P01",
            "700000000500",
            "E 08P01");
    for (Map.Entry<String, String> bad : signedIn.entrySet()) {
      try (TestingPgClient client = signIn(server)) {
        assertThat(client.raw(HexFormat.of().parseHex(bad.getKey())).untilReady())
            .containsExactly(bad.getValue(), "closed");
      }
    }
    // An HTTP request, version 2 of the protocol, and data that is sent along with SSLRequest.
    for (String bad : List.of("474554202f20", "0000000800020000", "0000000804d2162f00")) {
      try (TestingPgClient client = new TestingPgClient(server.port())) {
        assertThat(client.raw(HexFormat.of().parseHex(bad)).untilReady())
            .containsExactly("E 08P01", "closed");
      }
    }
    try (TestingPgClient early = new TestingPgClient(server.port())) {
      assertThat(early.startup("any", "weir").query("SELECT 1"))
          .containsExactly("R", "E 08P01", "closed");
    }
  }

  @Test
  void shouldRefuseInputBeyondTheLimitsAndContinue() throws IOException {
    try (TestingPgClient client = signIn(server)) {
      assertThat(client.query("SELECT '" + "x".repeat(2 << 20) + "'"))
          .containsExactly("E 54000", "Z I");
      for (String value : List.of("repeat('x', 17000000)::BLOB", "[[repeat(chr(1), 6000000)]]")) {
        assertThat(client.query("SELECT " + value)).endsWith("E 54000", "Z I");
      }
      assertThat(client.query("SET a.b = 1;".repeat(10_001))).containsExactly("E 54000", "Z I");
      assertThat(client.send('Q', (Object) new byte[] {(byte) 0xC3, 0}).untilReady())
          .containsExactly("E 22021", "Z I");
      for (int i = 0; i <= 1_000; i++) {
        client.send('P', "s" + i, "BEGIN", (short) 0);
      }
      assertThat(client.send('S').untilReady()).hasSize(1_002).endsWith("1", "E 54000", "Z I");
      assertThat(client.query("SELECT 1")).contains("D 1");
    }
  }

  @Test
  void shouldCheckTheTokenAtSignInAndForEveryStatement() throws IOException {
    String token = server.copyToken(BOB);
    try (TestingPgClient wrong = new TestingPgClient(server.port()).startup("any", "weir");
        TestingPgClient elsewhere = new TestingPgClient(server.port()).startup("any", "other");
        TestingPgClient bob = TestingPgClient.signIn(server.port(), token)) {
      assertThat(wrong.send('p', "wrong").untilReady()).containsExactly("R", "E 28P01", "closed");
      assertThat(elsewhere.send('p', ADA).untilReady()).containsExactly("R", "E 3D000", "closed");
      assertThat(bob.query("SHOW session_authorization")).contains("D bob");

      server.revoke(token);

      assertThat(bob.query("SELECT 1")).containsExactly("E 28P01", "closed");
    }
  }

  @Test
  void shouldRequireTlsOffLoopbackUnlessCleartextIsAllowed() throws Exception {
    InetSocketAddress remote = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 1);
    assertThatThrownBy(() -> Handshake.requireCleartextAllowed(PostgresConfig.defaults(0), remote))
        .hasMessageContaining("not encrypted");
    Handshake.requireCleartextAllowed(new PostgresConfig("127.0.0.1", 0, null, true, 1), remote);
    assertThat(stateOf(() -> server.connect("&sslmode=require"))).isEqualTo("08004");
  }

  @Test
  @Tag("long")
  void shouldServeTls() throws Exception {
    Path served = TestingCertificate.create(folder, "EC").writeTo(folder.resolve("served"));
    try (TestingPostgresServer tls = start(new PostgresConfig("127.0.0.1", 0, served, false, 9));
        Connection connection =
            tls.connect("&sslmode=verify-ca&sslrootcert=" + served.resolve("tls.crt"))) {
      ResultSet rows = connection.createStatement().executeQuery("SELECT repeat('x', 1000000)");
      assertThat(rows.next() ? rows.getString(1) : "").hasSize(1_000_000);
    }
  }

  @Test
  void shouldLimitConnectionsAndNeedNoThreadForIdleOnes() throws Exception {
    List<TestingPgClient> clients = new ArrayList<>();
    try (TestingPostgresServer limited = start(limits(200, 60_000, 60_000))) {
      while (clients.size() < 200) {
        clients.add(signIn(limited));
      }

      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> thread.getName().startsWith("postgres-"))
          .hasSizeLessThan(50);
      assertThat(stateOf(limited::connect)).isEqualTo("53300");
      assertThat(limited.rejected("limit")).isEqualTo(1);
      clients.getFirst().close();
      await(() -> limited.metric("weir_postgres_connections") == 199);
      limited.connect().close();
    } finally {
      for (TestingPgClient client : clients) {
        client.close();
      }
    }
  }

  @Test
  void shouldLetTransactionsFinishWhileDraining() throws Exception {
    try (TestingPostgresServer stopping = start(PostgresConfig.defaults(0));
        TestingPgClient idle = signIn(stopping);
        TestingPgClient busy = signIn(stopping)) {
      assertThat(busy.query("BEGIN")).endsWith("Z T");

      stopping.server().startDraining();

      assertThat(idle.untilReady()).containsExactly("E 57P01", "closed");
      assertThat(busy.query("SELECT 1; COMMIT")).endsWith("C COMMIT", "Z I");
      assertThat(busy.untilReady()).containsExactly("E 57P01", "closed");
    }
  }

  @Test
  void shouldReportAPortThatIsTaken() {
    assertThatThrownBy(() -> start(PostgresConfig.defaults(server.port())))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.PORT_IN_USE));
  }

  @Test
  void shouldDocumentEveryMetric() throws IOException {
    String reference = Files.readString(Path.of("../../docs/reference/metrics.md"));
    assertThat(server.metricNames()).hasSize(3).allMatch(name -> reference.contains("| `" + name));
  }

  private static String stateOf(ThrowingCallable call) {
    return catchThrowableOfType(SQLException.class, call).getSQLState();
  }

  private static List<QueryStatus> history() {
    return node.gateway().history(TestingCallers.admin("default", "ada", "Ada"), 1);
  }

  private static int running() {
    return ((SqlGateway) node.gateway()).running();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LockSupport.parkNanos(5_000_000);
    }
  }
}
