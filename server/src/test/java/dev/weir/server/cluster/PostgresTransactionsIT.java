package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.protocol.postgres.PostgresServer;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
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
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Tests transactions, merged inserts and temporary tables through pgjdbc, with a real meta node and
 * a compute node.
 */
@Timeout(120)
class PostgresTransactionsIT {
  @TempDir static Path folder;
  private static TestingCluster cluster;
  private static EngineNode node;
  private static PostgresServer server;
  private static TestingPostgresDatabase postgres;

  @BeforeAll
  static void start() throws Exception {
    postgres = TestingPostgresDatabase.create();
    cluster = new TestingCluster(folder);
    node = cluster.gateway().engine();
    ComputeNode unused = cluster.compute("one");
    server =
        PostgresServer.start(
            PostgresConfig.defaults(0),
            new PostgresServer.Dependencies(
                node.gateway(),
                token -> TestingQueryRunner.ADMIN,
                cluster.uploads(),
                node.allocator(),
                new CollectorRegistry(),
                hooks -> hooks,
                List::of));
    try (Connection connection = connect()) {
      run(connection, "CREATE TABLE t (id BIGINT PRIMARY KEY)");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    cluster.close();
    postgres.close();
  }

  @Test
  void shouldPublishOnCommitUnlessAStatementHasFailed() throws Exception {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      connection
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("COPY t FROM STDIN", new StringReader("1\n"));
      assertThat(committed(1, 9)).isEqualTo("[]");
      connection.commit();

      run(connection, "INSERT INTO t VALUES (2)");
      assertFails(connection, "INSERT INTO t VALUES (1)", "23505");
      assertFails(connection, "SELECT 1", "25P02");
      run(connection, "COMMIT");
      assertFails(connection, "OPTIMIZE TABLE t", "25001");

      assertThat(committed(1, 9)).isEqualTo("[[1]]");
    }
  }

  @Test
  void shouldBatchAndValidateJsonb() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "SET dialect = 'postgresql'");
      run(connection, "CREATE TABLE docs (j json, b jsonb)");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO docs VALUES (?::json, ?::jsonb)")) {
        for (int i = 0; i < 5; i++) {
          insert.setString(1, "[]");
          insert.setString(2, "{\"n\":" + i + "}");
          insert.addBatch();
        }
        insert.executeBatch();
      }
      assertFails(connection, "INSERT INTO docs (b) VALUES ('1'), ('{')", "22P02");
      assertThatThrownBy(
              () ->
                  connection
                      .unwrap(PGConnection.class)
                      .getCopyAPI()
                      .copyIn("COPY docs (b) FROM STDIN", new StringReader("1\n{\n")))
          .isInstanceOfSatisfying(
              SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo("22P02"));
      assertThat(snapshots("docs")).isEqualTo(1);
      assertThat(rows(connection, "SELECT b, b['n'::text] FROM docs WHERE b ->> 'n' = '4'"))
          .containsExactly("{\"n\": 4}|4");
    }
  }

  @Test
  void shouldRefuseADateThatDuckDbReadsDifferently() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE TABLE days (d DATE); PREPARE echo (timestamptz) AS SELECT $1 AS t");
      run(connection, "EXECUTE echo ('01/02/03')");
      run(connection, "SET dialect = 'postgresql'");

      for (String value : List.of("01/02/03", "2024-07-01 10:00:00 PST", "2024-07-01 1:00 UTC+3")) {
        assertFails(connection, "EXECUTE echo ('" + value + "')", "22007");
      }
      for (String value : List.of("2024-07-01 10:00:00 UTC", "2024/07/01", "infinity")) {
        run(connection, "EXECUTE echo ('" + value + "')");
      }
      assertThatThrownBy(
              () ->
                  connection
                      .unwrap(PGConnection.class)
                      .getCopyAPI()
                      .copyIn("COPY days FROM STDIN", new StringReader("12/11/10\n")))
          .hasMessageContaining("ISO format");
    }
  }

  @Test
  void shouldUndoUseWithItsTransaction() throws Exception {
    try (Connection connection = connect()) {
      run(
          connection,
          "BEGIN; CREATE SCHEMA \"Sales\"; USE weir.sales; CREATE TABLE here (id INT); COMMIT");
      assertFails(connection, "USE missing", "3F000");
      run(connection, "BEGIN; USE default; FROM t; ROLLBACK");

      run(connection, "FROM here");
      assertFails(connection, "FROM t", "42P01");
    }
  }

  @Test
  void shouldCopyJsonbOutAndInInTheBinaryFormat() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE TABLE copied (b JSONB); INSERT INTO copied VALUES ('[1]')");
      CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
      ByteArrayOutputStream data = new ByteArrayOutputStream();

      copies.copyOut("COPY copied TO STDOUT BINARY", data);
      copies.copyIn("COPY copied FROM STDIN BINARY", new ByteArrayInputStream(data.toByteArray()));

      assertThat(rows(connection, "FROM copied")).containsExactly("[1]", "[1]");
    }
  }

  @Test
  void shouldCommitABatchAsAWhole() throws Exception {
    try (Connection connection = connect();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
      for (long id : new long[] {10, 11, 10}) {
        insert.setLong(1, id);
        insert.addBatch();
      }
      assertThatThrownBy(insert::executeBatch).isInstanceOf(BatchUpdateException.class);
      assertThat(committed(10, 19)).isEqualTo("[]");

      run(connection, "INSERT INTO t VALUES (12); INSERT INTO t VALUES (13)");

      assertThat(committed(10, 19)).isEqualTo("[[12],[13]]");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          600 | 1 |
          6000 | 1 | ON CONFLICT DO NOTHING
          200 | 1 | ON CONFLICT (id) DO UPDATE SET n = excluded.n, s = excluded.s
          200 | 2 | ON CONFLICT (id) DO UPDATE SET n = excluded.n, s = ?
          30 | 9 | ON CONFLICT (id) DO UPDATE SET n = m.n + excluded.n, s = m.s || ?
          """)
  void shouldMergeABatchAndCountLikePostgres(int rows, int snapshotsMax, String conflict)
      throws Exception {
    String sql = "INSERT INTO m VALUES (?, ?, ?) " + (conflict == null ? "" : conflict);
    List<Object> results = new ArrayList<>();
    for (Connection connection : List.of(reference(), connect())) {
      try (connection;
          PreparedStatement insert = connection.prepareStatement(sql)) {
        // Given
        run(connection, "DROP TABLE IF EXISTS m");
        run(connection, "CREATE TABLE m (id BIGINT PRIMARY KEY, n NUMERIC(9,2), s TEXT)");
        run(connection, "INSERT INTO m VALUES (3, 1, 'old'), (5, 2, 'old')");
        connection.setAutoCommit(false);
        Random random = new Random(62);
        for (int i = 0; i < rows; i++) {
          insert.setLong(
              1, conflict == null ? (i % 2 == 0 ? 6 + i : -i) : random.nextInt(rows / 2));
          insert.setBigDecimal(2, i % 7 == 0 ? null : BigDecimal.valueOf(i * 5L, i % 4));
          for (int parameter = 3; parameter <= (sql.endsWith("?") ? 4 : 3); parameter++) {
            insert.setString(parameter, i % 5 == 0 ? null : "it's " + i * parameter);
          }
          insert.addBatch();
        }

        // When
        int[] counts = insert.executeBatch();
        connection.commit();
        results.add(
            List.of(Arrays.toString(counts), rows(connection, "SELECT * FROM m ORDER BY id")));
      }
    }

    // Then
    assertThat(results.get(1)).isEqualTo(results.get(0));
    assertThat(snapshots("m") - 1).isBetween(1, snapshotsMax);
  }

  @Test
  void shouldStoreTheSameLiteralsWithAndWithoutMerging() throws Exception {
    List<String> rows =
        List.of(
            "(1, E'a\\\\b\\n', 0.30000000000000004, -1.005, '2024-02-29T01:02:03+05:30'::timestamptz, '\\x005c'::bytea, ARRAY[1])",
            "('2', 7, 1e-7, '2.5', '2024-02-29 01:02:03.5-08', NULL, NULL), (3, 1.50, 'NaN'::float, 4, '2024-01-01', 'a', '[2]')",
            "(4.5, 'it''s', 0.1::float, ('1.23456'::numeric), NULL::date, ''::bytea, '{3}'::int[])");
    try (Connection connection = connect("&preferQueryMode=simple")) {
      for (String table : List.of("alone", "together")) {
        run(
            connection,
            "CREATE TABLE "
                + table
                + " (i INT, s TEXT, d DOUBLE, n DECIMAL(9,2), tz TIMESTAMPTZ, y BLOB, a INT[])");
      }
      StringJoiner script = new StringJoiner(";");
      for (String row : rows) {
        run(connection, "INSERT INTO alone VALUES " + row);
        script.add("INSERT INTO together VALUES " + row);
      }
      run(connection, script.toString());

      assertThat(rows(connection, "FROM together ORDER BY i"))
          .isEqualTo(rows(connection, "FROM alone ORDER BY i"));
      assertThat(snapshots("together")).isEqualTo(1);
    }
  }

  @Test
  void shouldDecodeUnicodeEscapesInMergedInsertsAndArguments() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "SET dialect = 'postgresql'");
      run(connection, "CREATE TABLE escaped (s text); PREPARE echo (text) AS SELECT $1");
      String insert = "INSERT INTO escaped VALUES ";
      run(connection, insert + "(E'\\u00e9'); " + insert + "(E'\\\\u00e9')");

      assertThat(rows(connection, "SELECT s FROM escaped"))
          .containsExactlyInAnyOrder("é", "\\u00e9");
      assertThat(rows(connection, "EXECUTE echo (E'\\U000000e9')")).containsExactly("é");
      assertThat(rows(connection, "SELECT E'{\\u00e9}'::text[], E'\\u00e9'::bytea"))
          .containsExactly("{é}|\\xc3a9");
    }
  }

  @Test
  void shouldStoreTheSameParametersWithAndWithoutMerging() throws Exception {
    List<List<Object>> rows =
        List.of(
            List.of(7, "a\\b", 1.1f, 0.1 + 0.2, new BigDecimal("-1.005"), true),
            List.of(8L, 5, 0.1, new BigDecimal("0.30000000000000004"), 2.5, "f"),
            List.of("9", new BigDecimal("1.50"), 3, Double.NaN, 0.125, 1),
            List.of(new BigDecimal("2.5"), 1e20, new BigDecimal("0.1"), "1e-7", "1.239", false));
    List<Object> others =
        List.of(
            LocalDate.of(1500, 2, 28),
            LocalTime.of(10, 0),
            LocalDateTime.of(2024, 2, 29, 1, 2, 3, 4_000),
            OffsetDateTime.parse("2024-02-29T01:02:00+05:30"),
            new UUID(-1, 2),
            new byte[] {0, '\\', -1});
    try (Connection connection = connect()) {
      for (String table : List.of("single", "merged")) {
        run(
            connection,
            "CREATE TABLE "
                + table
                + " (i INT, s TEXT, f REAL, d DOUBLE, n DECIMAL(9,2), b BOOLEAN, day DATE, t TIME,"
                + " ts TIMESTAMP, tz TIMESTAMPTZ, u UUID, y BLOB, e TEXT, k INT DEFAULT 4)");
        String sql = "INSERT INTO " + table + " VALUES (" + "?, ".repeat(12) + "upper(?), DEFAULT)";
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
          connection.setAutoCommit(table.equals("single"));
          for (List<Object> row : rows) {
            for (int i = 0; i < 12; i++) {
              insert.setObject(i + 1, i < 6 ? row.get(i) : others.get(i - 6));
            }
            insert.setString(13, "row " + row.getFirst());
            insert.addBatch();
            if (connection.getAutoCommit()) {
              insert.executeBatch();
            }
          }
          insert.executeBatch();
          connection.setAutoCommit(true);
        }
      }

      assertThat(rows(connection, "FROM merged ORDER BY e"))
          .hasSize(rows.size())
          .isEqualTo(rows(connection, "FROM single ORDER BY e"));
      assertThat(snapshots("merged")).isEqualTo(1);
    }
  }

  @Test
  void shouldMergeTheInsertsOfATransactionAndStillReportEachErrorAtOnce() throws Exception {
    try (Connection connection = connect("&preferQueryMode=simple")) {
      run(connection, "SET dialect = 'postgresql'");
      run(connection, "CREATE TABLE a (k TEXT, day DATE, n INT NOT NULL, PRIMARY KEY (k, day))");
      run(connection, "CREATE TABLE b (n INT, at_ TIMESTAMPTZ, note TEXT DEFAULT 'none')");
      run(connection, "BEGIN");
      for (int i = 0; i < 20; i++) {
        run(connection, "INSERT INTO a VALUES ('k%d', '2024-02-29'::date, -%d)".formatted(i, i));
        run(connection, "INSERT INTO b (n, at_) VALUES (%d, now()), (NULL, NULL)".formatted(i));
      }
      assertThat(rows(connection, "SELECT sum(n), (FROM b SELECT count(note)) FROM a"))
          .containsExactly("-190|40");
      run(connection, "COMMIT");
      assertThat(List.of(snapshots("a"), snapshots("b"))).containsExactly(1, 1);

      Map.of(
              "'k7', '2024-02-29', 1", "23505",
              "'new', '2024-01-01', 1", "23505",
              "'x', '2024-01-01', NULL", "23502",
              "'x', '2023-02-29', 1", "22008",
              "'x', '2024-01-01', 3000000000", "22003",
              "'x', '2024-01-01'", "23502")
          .forEach(
              (bad, state) -> {
                assertThatThrownBy(
                        () -> {
                          run(connection, "ROLLBACK; BEGIN");
                          run(connection, "INSERT INTO a VALUES ('new', '2024-01-01', 0)");
                          run(connection, "INSERT INTO a VALUES (" + bad + ")");
                        })
                    .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
              });
      run(connection, "COMMIT");
      assertThat(rows(connection, "SELECT count(*) FROM a")).containsExactly("20");

      run(
          connection,
          "PREPARE echo (int, text) AS SELECT $1; CREATE MACRO top() AS (FROM b SELECT max(n))");
      run(connection, "BEGIN; INSERT INTO b (n) VALUES (99)");
      assertThat(rows(connection, "EXECUTE echo (top(), 'unused')")).containsExactly("99");
    }
  }

  @Test
  void shouldMergeTheInsertsIntoATableWithConstraintsAndGeneratedKeys() throws Exception {
    try (Connection connection = connect("&preferQueryMode=simple")) {
      run(connection, "SET dialect = 'postgresql'");
      run(
          connection,
          "CREATE TABLE users (id serial PRIMARY KEY, name text UNIQUE, age int CHECK (100 / age > 0), role text DEFAULT 'user' CHECK (length(role) <= 5))");
      String insert = "INSERT INTO users (name, age) VALUES ";
      run(connection, "BEGIN");
      for (int i = 1; i <= 20; i++) {
        run(connection, insert + "(%s, %d)".formatted(i < 3 ? "NULL" : "'u" + i + "'", i));
      }
      for (int i = 21; i <= 22; i++) {
        assertThat(rows(connection, insert + "(NULL, " + i + ") RETURNING id"))
            .containsExactly("" + i);
      }
      run(connection, "COMMIT");
      assertThat(rows(connection, "SELECT count(*) FROM users WHERE id = age"))
          .containsExactly("22");
      assertThat(snapshots("users")).isOne();
      assertThat(history()).filteredOn(sql -> sql.startsWith(insert)).hasSize(3);

      for (var bad :
          Map.of("('u7', 1)", "23505", "('new', 1)", "23505", "('x', -1)", "23514").entrySet()) {
        run(connection, "BEGIN; " + insert + "('new', 1)");
        assertFails(connection, insert + bad.getKey(), bad.getValue());
        run(connection, "ROLLBACK");
      }
      assertThatThrownBy(() -> run(connection, "BEGIN; " + insert + "('x', 0)"))
          .hasMessageContaining("zero");
    }
  }

  @Test
  void shouldReportTheErrorOfAnIdentityColumnAtItsStatement() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE TABLE fixed (id INT GENERATED ALWAYS AS IDENTITY)");
      run(connection, "CREATE TABLE counted (id SERIAL PRIMARY KEY, n INT)");
      run(connection, "BEGIN");
      assertThatThrownBy(() -> run(connection, "INSERT INTO fixed VALUES (1)"))
          .hasMessageContaining("ALWAYS");
      run(connection, "ROLLBACK; BEGIN; INSERT INTO counted VALUES (1, 0)");
      assertFails(connection, "INSERT INTO counted (n) VALUES (0)", "23505");
      run(connection, "ROLLBACK; INSERT INTO counted FROM range(9) a, range(1) b");
      run(connection, "BEGIN");
      assertFails(connection, "INSERT INTO counted (n) VALUES (0)", "23505");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n int UNIQUE | (1, 5) ^; (1, 6) ^; (2, 5) ^
          n int CHECK (n > 0) | (1, 5) ^; (1, -1) ^; (1, 6) ^
          n int CHECK (n > 0) | (1, 5) ^; (1, 7) ^; (1, 6) ^
          n int CHECK (n > 0) | (1, 5); (1, 5) ON CONFLICT (k) DO UPDATE SET n = -1
          n int NOT NULL CHECK (n > 0) | (1, 5) ^; (1, -1) ^; (2, NULL) ^
          n int | (1, 5) ^; (1, 6) ^; (0 + 1, 7) ^; (1, 8) ^
          """)
  void shouldApplyUpsertsInTheOrderOfPostgres(String column, String values) throws Exception {
    String script =
        ("BEGIN; " + values)
            .replace("; ", "; INSERT INTO o VALUES ")
            .replace("^", "ON CONFLICT (k) DO UPDATE SET n = excluded.n");
    List<Object> results = new ArrayList<>();
    for (Connection connection : List.of(reference(), connect())) {
      try (connection) {
        run(connection, "CREATE TABLE o (k int PRIMARY KEY, " + column + ")");
        SQLException failure =
            catchThrowableOfType(SQLException.class, () -> run(connection, script));
        results.add(
            failure == null
                ? rows(connection, "SELECT * FROM o ORDER BY k")
                : failure.getSQLState());
        run(connection, "ROLLBACK; DROP TABLE o");
      }
    }

    assertThat(results.get(1)).isEqualTo(results.get(0));
  }

  @Test
  void shouldReportACommitWhoseReturnedRowsCannotBeSent() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE TABLE unsent (n INT)");
      String insert = "INSERT INTO unsent VALUES (1) RETURNING '10:00:00+02'::TIMETZ";

      assertFails(connection, "BEGIN; " + insert, "0A000");
      run(connection, "ROLLBACK");
      assertFails(connection, insert, "40003");

      assertThat(rows(connection, "SELECT count(*) FROM unsent")).containsExactly("1");
    }
  }

  @Test
  void shouldCountAWriteWhoseReturnedRowsAreNotFetched() throws Exception {
    try (Connection connection = connect();
        Statement insert = connection.createStatement()) {
      run(connection, "CREATE TABLE unread (n BIGINT)");
      connection.setAutoCommit(false);
      run(connection, "SAVEPOINT s");
      insert.setFetchSize(1);
      insert.executeQuery("INSERT INTO unread FROM range(200000) RETURNING n").close();
      run(connection, "ROLLBACK TO s; COMMIT");

      assertThat(rows(connection, "SELECT count(*) FROM unread")).containsExactly("0");
    }
  }

  @Test
  void shouldReportTheFirstBadRowOfABatchAndWriteNone() throws Exception {
    try (Connection connection = connect();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (? || '')")) {
      for (String id : List.of("50", "51", "52", "bad", "53", "50")) {
        insert.setString(1, id);
        insert.addBatch();
      }

      assertThatThrownBy(insert::executeBatch)
          .hasMessageContaining("Batch entry 3 ")
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("22000"));
      assertFails(connection, "INSERT INTO t VALUES (54); SELECT missing", "42703");
      assertFails(connection, "INSERT INTO t VALUES (55); UPDATE t SET missing = 1", "42703");
      assertThat(committed(50, 59)).isEqualTo("[]");
    }
  }

  @Test
  void shouldRollBackToASavepointOnlyIfThatIsExact() throws Exception {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      run(connection, "SAVEPOINT a; INSERT INTO t VALUES (20); ROLLBACK TO a");
      run(connection, "INSERT INTO t VALUES (21); SAVEPOINT b");
      assertFails(connection, "INSERT INTO t VALUES (21)", "23505");
      run(connection, "ROLLBACK TO b; COMMIT");

      run(connection, "INSERT INTO t VALUES (22); SAVEPOINT c; INSERT INTO t SELECT 23");
      assertFails(connection, "ROLLBACK TO c", "0A000");
      run(connection, "COMMIT");

      // The second row has not been written yet.
      run(connection, "INSERT INTO t VALUES (24); SAVEPOINT d; INSERT INTO t VALUES (25)");
      run(connection, "ROLLBACK TO d; COMMIT");

      assertThat(committed(20, 29)).isEqualTo("[[21],[24]]");
    }
  }

  @Test
  void shouldDrawFromASharedSequenceInTheOrderOfTheInserts() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE SEQUENCE s; CREATE TABLE debits (k INT, n INT DEFAULT nextval('s'))");
      run(connection, "CREATE TABLE credits (k INT, n INT DEFAULT nextval('s'))");
      connection.setAutoCommit(false);
      for (int k = 1; k < 6; k += 2) {
        run(connection, "INSERT INTO debits (k) VALUES (" + k + ")");
        run(connection, "INSERT INTO credits VALUES (" + (k + 1) + ", DEFAULT)");
      }
      connection.commit();
    }
    String sql = "SELECT k FROM (FROM debits UNION ALL FROM credits) ORDER BY n";
    assertThat(TestingQueryRunner.json(node.gateway().run(TestingQueryRunner.request(sql))))
        .isEqualTo("[[1],[2],[3],[4],[5],[6]]");
  }

  @Test
  void shouldNotLoseAnAcknowledgedInsertToAnAutomaticSavepoint() throws Exception {
    try (Connection connection = connect("&autosave=always")) {
      run(connection, "CREATE SEQUENCE spent START 2 MAXVALUE 2");
      run(connection, "CREATE TABLE late (k INT, n INT DEFAULT nextval('spent'))");
      run(connection, "SELECT nextval('spent')");
      connection.setAutoCommit(false);
      run(connection, "INSERT INTO late (k) VALUES (1)");

      // The driver's SAVEPOINT writes the row.
      assertFails(connection, "SELECT 1", "2200H");

      assertFails(connection, "SELECT 1", "25P02");
    }
  }

  @Test
  void shouldCreateAndDropTemporaryTablesAsTableauDoes() throws Exception {
    try (Connection connection = connect()) {
      run(connection, "CREATE LOCAL TEMPORARY TABLE \"#a\" (id BIGINT) ON COMMIT PRESERVE ROWS");
      run(connection, "BEGIN; INSERT INTO \"#a\" VALUES (40); COMMIT");
      run(
          connection,
          "SELECT * INTO TEMPORARY TABLE \"#b\" FROM (SELECT id FROM \"#a\") s LIMIT 1");
      run(connection, "SELECT id INTO lasting FROM pg_temp.\"#b\"");
      run(connection, "INSERT INTO t FROM lasting");
      assertFails(connection, "CREATE TEMP TABLE c (id BIGINT) ON COMMIT DROP", "0A000");

      run(connection, "BEGIN; DROP TABLE \"#a\", lasting; ROLLBACK");
      run(connection, "DROP TABLE \"#a\", lasting, \"#b\"");

      assertFails(connection, "FROM \"#b\"", "42P01");
      assertFails(connection, "FROM lasting", "42P01");
      assertThat(committed(40, 49)).isEqualTo("[[40]]");
    }
  }

  @Test
  void shouldStopTheBatchOfAClientThatHasGone() throws Exception {
    String update = "UPDATE t SET id = id WHERE id = -5 AND ? <> ''";
    try (Connection connection = connect();
        PreparedStatement batch = connection.prepareStatement(update)) {
      // More than the inbox holds, so that the server does not read the end of the stream.
      for (int i = 0; i < 240; i++) {
        batch.setString(1, "x".repeat(400));
        batch.addBatch();
      }
      FutureTask<int[]> client = new FutureTask<>(batch::executeBatch);
      Thread.ofVirtual().start(client);
      TestingCluster.await(() -> history().stream().anyMatch(sql -> sql.contains("id = -5")));

      connection.abort(Runnable::run);
      assertThatThrownBy(client::get).isInstanceOf(ExecutionException.class);
    }

    TestingCluster.await(() -> history().getFirst().matches("(ROLLBACK|COMMIT).*"));
    assertThat(history()).filteredOn(sql -> sql.contains("id = -5")).hasSizeLessThan(60);
  }

  @Test
  void shouldReleaseTheSessionOfAClientThatDisconnects() throws Exception {
    try (Connection connection = connect();
        Connection other = connect()) {
      run(connection, "CREATE TEMP TABLE own AS SELECT 30 AS id");
      assertFails(other, "FROM own", "42P01");
      run(connection, "BEGIN; INSERT INTO t FROM own");
    }

    TestingCluster.await(() -> history().contains("DISCARD TEMP"));
    assertThat(history()).anyMatch(sql -> sql.contains("without COMMIT"));
    assertThat(committed(30, 39)).isEqualTo("[]");
  }

  private static Connection connect() throws SQLException {
    return connect("");
  }

  private static Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:"
            + server.port()
            + "/weir?user=admin&password=token"
            + properties);
  }

  private static Connection reference() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:"
            + postgres.port()
            + "/"
            + postgres.name()
            + "?user=postgres");
  }

  private static List<String> rows(Connection connection, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  private static int snapshots(String table) throws SQLException {
    try (Connection connection = connect()) {
      return rows(connection, "SHOW SNAPSHOTS FROM " + table).size();
    }
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo(state));
  }

  private static String committed(int from, int to) {
    String sql = "SELECT id FROM t WHERE id BETWEEN " + from + " AND " + to + " ORDER BY id";
    return TestingQueryRunner.json(node.gateway().run(TestingQueryRunner.request(sql)));
  }

  private static List<String> history() {
    return node.gateway().history(TestingQueryRunner.ADMIN, 100).stream()
        .map(QueryStatus::sql)
        .toList();
  }
}
