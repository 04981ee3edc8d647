package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.EngineNode;
import dev.weir.engine.analyzer.resolve.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.protocol.flight.FlightSqlServer;
import dev.weir.engine.protocol.flight.MetaRelationCatalog;
import dev.weir.server.testing.TestingBucketConnection;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.apache.arrow.driver.jdbc.ArrowFlightJdbcDriver;
import org.apache.arrow.flight.CallOption;
import org.apache.arrow.flight.FlightCallHeaders;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.HeaderCallOption;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.flight.sql.FlightSqlClient.Transaction;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests transactions and temporary tables through the Flight SQL client and the JDBC driver. */
@Timeout(120)
class FlightTransactionsIT {
  private static final Caller ADMIN = TestingQueryRunner.ADMIN;
  private static final Caller CLERK = new Caller("default", "bob", "Bob", List.of(), false);
  private static final CallOption AS_ADMIN = headers("admin");
  private static final String WIDE_IDS = "(7), (9007199254740993), (9007199254740995)";

  @TempDir static Path folder;
  private static BufferAllocator allocator;
  private static TestingCluster cluster;
  private static EngineNode node;
  private static FlightSqlServer server;

  @BeforeAll
  static void start() throws Exception {
    allocator = new RootAllocator();
    cluster = new TestingCluster(folder);
    node = cluster.single();
    server =
        FlightSqlServer.start(
            FlightConfig.defaults(0),
            node.gateway(),
            new MetaRelationCatalog(
                new MetaClient(cluster.meta()),
                new IcebergMetadataCache(new ObjectStoreFileIO(cluster.store()), 1 << 20)),
            cluster.singleUploads(),
            null,
            token -> token.equals("admin") ? ADMIN : CLERK,
            node.allocator(),
            "0-test");
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT)");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    cluster.close();
    allocator.close();
  }

  @Test
  void shouldRunSeveralTransactionsOfOneConnectionIndependently() throws Exception {
    try (FlightSqlClient client = client()) {
      Transaction committed = client.beginTransaction(AS_ADMIN);
      Transaction rolledBack = client.beginTransaction(AS_ADMIN);
      client.executeUpdate("INSERT INTO t VALUES (1, 0)", committed, AS_ADMIN);
      client.executeUpdate("INSERT INTO t VALUES (2, 0)", rolledBack, AS_ADMIN);
      client.executeUpdate("INSERT INTO t VALUES (3, 0)", AS_ADMIN);
      assertThat(committedValue("sum(id) FROM t WHERE id < 10")).isEqualTo(3);

      assertThatThrownBy(() -> client.commit(committed, headers("bob")))
          .hasMessageContaining("TRANSACTION_NOT_FOUND");
      client.commit(committed, AS_ADMIN);
      client.rollback(rolledBack, AS_ADMIN);

      assertThatThrownBy(() -> client.executeUpdate("DELETE FROM t", committed, AS_ADMIN))
          .hasMessageContaining("TRANSACTION_NOT_FOUND");
      assertThat(committedValue("sum(id) FROM t WHERE id < 10")).isEqualTo(4);

      client.executeUpdate("CREATE SEQUENCE tickets", AS_ADMIN);
      var next = client.execute("SELECT nextval('tickets')", AS_ADMIN);
      assertThat(next.getSchemaOptional().orElseThrow().getFields()).hasSize(1);
    }
  }

  @Test
  void shouldRefuseADifferenceFromPostgresThatItCannotWarnAbout() throws Exception {
    String joined = "count(*) FROM reals JOIN exacts USING (x)";
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE reals AS SELECT 0.1::REAL AS x");
      update(connection, "CREATE TABLE exacts AS SELECT 0.1::DECIMAL(9, 3) AS x");
      assertThat(value(connection, joined)).isOne();

      update(connection, "SET dialect = 'postgresql'");
      assertThatThrownBy(() -> value(connection, joined))
          .hasStackTraceContaining("cannot send the warning: USING");
      assertThat(value(connection, "count(*) FROM reals r JOIN exacts e ON r.x = e.x")).isZero();
      assertThatThrownBy(() -> update(connection, "INSERT INTO exacts SELECT scale(x) FROM exacts"))
          .hasStackTraceContaining("cannot send the warning: scale");
      for (String write :
          List.of(
              "INSERT INTO exacts SELECT %s",
              "UPDATE exacts SET x = (SELECT %s)",
              "DELETE FROM exacts WHERE 1 = (SELECT %s)",
              "CREATE TABLE matches AS SELECT %s")) {
        assertThatThrownBy(() -> update(connection, write.formatted(joined)), "%s", write)
            .hasStackTraceContaining("cannot send the warning: USING");
      }
      assertThatThrownBy(
              () -> update(connection, "CREATE TABLE pairs (a jsonb, b jsonb, CHECK (a <> b))"))
          .hasStackTraceContaining("cannot send the warning: The JSONB column a");
      String product = "(x * 0.123456789012345678 * 100)::bigint FROM exacts";
      assertThatThrownBy(() -> value(connection, product))
          .hasStackTraceContaining("18 decimal places, and Flight SQL cannot send a warning");
      assertThatThrownBy(() -> update(connection, "INSERT INTO exacts SELECT " + product))
          .hasStackTraceContaining("18 decimal places, and Flight SQL cannot send a warning");
      assertThatThrownBy(() -> value(connection, "(x * 1e-50::float8)::numeric FROM exacts"))
          .hasStackTraceContaining("converted to numeric needs more than 18 decimal places");
      assertThat(value(connection, "(x / 3 * 0.9 * 100)::bigint FROM exacts")).isEqualTo(3);
      update(connection, "CREATE DYNAMIC TABLE scaled TARGET_LAG = '1 hour' AS SELECT " + product);
      assertThatThrownBy(() -> update(connection, "CREATE TABLE fees (n numeric DEFAULT exp(-50))"))
          .hasStackTraceContaining("cannot send the warning: A value that is converted");
      update(connection, "CREATE SEQUENCE ranks");
      update(connection, "CREATE TABLE ranked (a numeric(10), b numeric)");
      assertThatThrownBy(() -> update(connection, "INSERT INTO ranked VALUES (1, 1e-30)"))
          .hasStackTraceContaining("cannot send the warning: A value that is converted");
      update(connection, "INSERT INTO ranked VALUES (nextval('ranks'), nextval('ranks')::numeric)");
      assertThat(value(connection, "(a + b)::bigint FROM ranked")).isEqualTo(3);
      assertThatThrownBy(() -> value(connection, "nextval('ranks') FROM exacts ORDER BY x"))
          .hasStackTraceContaining("cannot send the warning: nextval");
      update(connection, "PREPARE joined AS SELECT " + joined);
      update(connection, "CREATE VIEW matched AS SELECT " + joined);
      update(connection, "CREATE VIEW halved AS SELECT 7 / 2 AS half FROM reals");
      update(connection, "CREATE TABLE papers (doc jsonb)");
      String grouped = "CREATE OR REPLACE VIEW grouped AS SELECT doc FROM papers GROUP BY doc";
      update(connection, grouped);
      update(connection, "SET dialect = 'duckdb'");
      assertThatThrownBy(() -> value(connection, "count(*) FROM grouped"))
          .hasStackTraceContaining("cannot send the warning: The JSONB column doc");
      update(connection, grouped);
      assertThat(value(connection, "count(*) FROM grouped")).isZero();
      assertThat(value(connection, "half FROM halved")).isEqualTo(3);
      assertThatThrownBy(() -> value(connection, "* FROM matched"))
          .hasStackTraceContaining("cannot send the warning: USING");
      assertThatThrownBy(() -> update(connection, "EXECUTE joined"))
          .hasStackTraceContaining("cannot send the warning: USING");
      assertThat(value(connection, "count(*) FROM exacts")).isOne();
    }
  }

  @Test
  void shouldNotRoundALongThroughAParameterThatIsAdvertisedAsADouble() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE clocks AS SELECT 9007199254740993 AS nanos, 0::DOUBLE AS d");

      try (PreparedStatement shift =
              connection.prepareStatement("UPDATE clocks SET nanos = nanos + ?, d = ? * ?");
          PreparedStatement find = connection.prepareStatement("FROM clocks WHERE nanos + ? = ?")) {
        shift.setLong(1, 2);
        shift.setDouble(2, 5e9);
        shift.setDouble(3, 1e17);
        assertThat(shift.executeUpdate()).isOne();
        shift.execute();
        shift.setLong(1, 9007199254740993L);
        assertThatThrownBy(shift::executeUpdate).hasStackTraceContaining("may be rounded");
        find.setLong(1, 2);
        find.setLong(2, 9007199254740995L);
        assertThatThrownBy(find::executeQuery).hasStackTraceContaining("may be rounded");
      }

      assertThat(value(connection, "nanos FROM clocks")).isEqualTo(9007199254740997L);
      try (PreparedStatement scale =
          connection.prepareStatement("CREATE TABLE doubled AS SELECT 2::BIGINT * ? AS v")) {
        scale.setDouble(1, 2);
        scale.execute();
      }
      assertThat(value(connection, "count(*) FROM doubled WHERE typeof(v) = 'DOUBLE'")).isOne();
    }
  }

  @Test
  void shouldReadAWholeGuessedParameterAsALongInQueries() throws Exception {
    try (Connection connection = jdbc()) {
      update(
          connection, "CREATE TABLE flakes AS SELECT 9007199254740993 + range AS id FROM range(4)");

      try (PreparedStatement shard =
              connection.prepareStatement(
                  "SELECT id, id % $3 FROM flakes WHERE id % $1 = $2 ORDER BY id");
          PreparedStatement shift =
              connection.prepareStatement(
                  "UPDATE flakes SET id = id + ? WHERE id = 9007199254740993 RETURNING id")) {
        shard.setLong(1, 4);
        shard.setLong(2, 3);
        shard.setLong(3, 4);
        try (ResultSet rows = shard.executeQuery()) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getLong(1)).isEqualTo(9007199254740995L);
          assertThat(rows.getObject(2)).isEqualTo(3.0);
          assertThat(rows.next()).isFalse();
        }
        shift.setLong(1, 10);
        try (ResultSet rows = shift.executeQuery()) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getLong(1)).isEqualTo(9007199254741003L);
        }
        // This call discards the returned rows.
        update(connection, "UPDATE flakes SET id = 9007199254740993 WHERE id = 9007199254741003");
        shift.setLong(1, 20);
        shift.addBatch();
        shift.executeBatch();
      }

      assertThat(value(connection, "max(id) FROM flakes")).isEqualTo(9007199254741013L);
    }
  }

  @Test
  void shouldRetainColumnTypesWhenAGuessedParameterIsWhole() throws Exception {
    try (Connection connection = jdbc()) {
      update(
          connection,
          "CREATE TABLE ticks AS SELECT 9007199254740993 + range AS id,"
              + " nullif(range, 0) * 0.1::DECIMAL(30, 2) AS cost FROM range(5000)");

      try (PreparedStatement odd =
              connection.prepareStatement("CREATE TABLE odd AS FROM ticks WHERE id % ? = 1");
          PreparedStatement scale =
              connection.prepareStatement("SELECT cost * ? FROM ticks ORDER BY id");
          PreparedStatement shift = connection.prepareStatement("SELECT id + ? FROM ticks")) {
        odd.setLong(1, 2);
        odd.executeUpdate();
        assertThat(value(connection, "count(*) FROM odd")).isEqualTo(2500);

        scale.setLong(1, 3);
        assertThat(readColumn(scale)).hasSize(5000).startsWith(null, 0.3).endsWith(1499.7);
        scale.setDouble(1, 0.5);
        assertThat(readColumn(scale)).startsWith(null, 0.05);

        shift.setLong(1, 2);
        assertThatThrownBy(() -> readColumn(shift)).hasStackTraceContaining("would round a value");
      }
    }
  }

  @Test
  void shouldNotRoundAResultWhenAGuessedParameterIsNull() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE stamps AS FROM (VALUES (7), (9007199254740993)) t(id)");

      try (PreparedStatement shift =
          connection.prepareStatement(
              "SELECT coalesce(id + ?, id) FROM stamps WHERE id = ?::BIGINT")) {
        shift.setNull(1, Types.BIGINT);
        shift.setLong(2, 7);
        assertThat(readColumn(shift)).containsExactly(7.0);
        shift.setLong(2, 9007199254740993L);
        assertThatThrownBy(() -> readColumn(shift)).hasStackTraceContaining("would round a value");
      }
      String create =
          "CREATE TABLE moved AS SELECT coalesce(id + ?, id + ?) AS v FROM stamps WHERE id = 7";
      try (PreparedStatement move = connection.prepareStatement(create)) {
        move.setDouble(1, 2);
        move.setNull(2, Types.DOUBLE);
        move.executeUpdate();
      }
      assertThat(value(connection, "count(*) FROM moved WHERE typeof(v) = 'DOUBLE'")).isOne();
    }
  }

  @Test
  void shouldReadAWholeGuessedParameterAsALongBesideABignum() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE units AS FROM (VALUES (9007199254740993), (NULL)) t(id)");

      try (PreparedStatement digit =
              connection.prepareStatement(
                  "SELECT id % ? - (id % 7)::BIGNUM FROM units ORDER BY id");
          PreparedStatement constant =
              connection.prepareStatement("SELECT (count(id) + ?) + 1::BIGNUM FROM units");
          PreparedStatement shift =
              connection.prepareStatement("SELECT (max(id)::BIGNUM + ?)::VARCHAR FROM units")) {
        constant.setLong(1, 2);
        assertThat(readColumn(constant)).containsExactly(4.0);
        digit.setLong(1, 10);
        assertThat(readColumn(digit)).containsExactly(-2.0, null);
        shift.setLong(1, 2);
        assertThat(readColumn(shift)).containsExactly("9007199254740995");
      }
    }
  }

  @Test
  void shouldReadAWholeGuessedParameterAsALongAfterASkippedNumber() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE serials AS SELECT 9007199254740993 AS id");

      try (PreparedStatement skipping =
          connection.prepareStatement("CREATE TABLE threes AS FROM serials WHERE id % $2 = 3")) {
        skipping.setString(1, "unused");
        skipping.setLong(2, 10);
        skipping.executeUpdate();
      }
      assertThat(value(connection, "count(*) FROM threes")).isOne();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "id % $1 | | [3.0, 1.0, 3.0]",
        "coalesce(id % $1, id + $2) | | [3.0, 1.0, 3.0]",
        "id % $1 + $2 | WHERE id % $1 = 1 | [null]",
        "(id % 3 * 0.1)::DECIMAL(38, 18) * $1 | -- a comment | [0.4, 0.0, 0.8]",
        "(id % 3)::BIGNUM + id % $1 | | [4.0, 1.0, 5.0]"
      })
  void shouldComputeTheDoubleColumnOfANewTableExactly(String value, String rest, String expected)
      throws Exception {
    String query = "SELECT id, %s AS v FROM (VALUES %s) t(id) %s";
    try (Connection connection = jdbc();
        PreparedStatement create =
            connection.prepareStatement(
                "CREATE OR REPLACE TABLE shards AS "
                    + query.formatted(value, WIDE_IDS, rest == null ? "" : rest))) {
      create.setLong(1, 4);
      if (value.contains("$2")) {
        create.setNull(2, Types.BIGINT);
      }
      create.executeUpdate();

      try (PreparedStatement read =
          connection.prepareStatement("SELECT v FROM shards ORDER BY id")) {
        assertThat(readColumn(read)).hasToString(expected);
        assertThat(read.getMetaData().getColumnType(1)).isEqualTo(Types.DOUBLE);
      }
    }
  }

  @Test
  void shouldNotRoundTheDoubleColumnOfANewTable() throws Exception {
    try (Connection connection = jdbc()) {
      for (String value : List.of("id", "id::DECIMAL(38, 2) * 0.1")) {
        try (PreparedStatement create =
            connection.prepareStatement(
                "CREATE TABLE rounded AS SELECT %s + ? AS \"it's\" FROM (VALUES (%s)) t(id)"
                    .formatted(value, "1234567890123456789"))) {
          create.setLong(1, 2);

          assertThatThrownBy(create::executeUpdate)
              .hasStackTraceContaining("VALUE_ERROR")
              .hasStackTraceContaining("\"it's\" a DOUBLE, which would round a value; cast the");
        }
      }
      assertThatThrownBy(() -> value(connection, "count(*) FROM rounded"))
          .hasStackTraceContaining("TABLE_NOT_FOUND");
    }
  }

  @Test
  void shouldComputeTheDoubleColumnOfAnUpdateThatIsSentAsAQueryExactly() throws Exception {
    try (Connection connection = jdbc();
        FlightSqlClient client = client()) {
      var create =
          client.prepare(
              "CREATE TABLE digits AS SELECT id % ? AS v FROM (VALUES " + WIDE_IDS + ") t(id)",
              AS_ADMIN);
      try (VectorSchemaRoot row = VectorSchemaRoot.create(create.getParameterSchema(), allocator)) {
        ((Float8Vector) row.getVector(0)).setSafe(0, 10);
        row.setRowCount(1);
        create.setParameters(row);
        var unused = create.execute(AS_ADMIN);
        create.close(AS_ADMIN);
      }

      assertThat(value(connection, "sum(v) FROM digits WHERE typeof(v) = 'DOUBLE'")).isEqualTo(15);
    }
  }

  @Test
  void shouldExportTheSameNamesAndOrderWhenAGuessedParameterIsWhole() throws Exception {
    try (TestingBucketConnection bucket = new TestingBucketConnection(folder.resolve("secrets"));
        Connection connection = jdbc()) {
      update(connection, bucket.createSql("lake", false));
      update(connection, "CREATE TABLE keys AS FROM (VALUES " + WIDE_IDS + ") t(id)");
      String copy = "COPY (SELECT id % $2, id FROM keys ORDER BY id DESC) TO 'connection:lake/";
      for (double divisor : new double[] {10.5, 10}) {
        try (PreparedStatement export = connection.prepareStatement(copy + divisor + ".csv'")) {
          export.setString(1, "unused");
          export.setDouble(2, divisor);
          export.executeUpdate();
        }
      }

      String header = bucket.read("10.5.csv").lines().findFirst().orElseThrow();
      assertThat(bucket.read("10.0.csv").lines())
          .containsExactly(header, "5.0,9007199254740995", "3.0,9007199254740993", "7.0,7");
    }
  }

  private static List<Object> readColumn(PreparedStatement query) throws SQLException {
    List<Object> values = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        values.add(rows.getObject(1));
      }
    }
    return values;
  }

  @Test
  void shouldReadAWholeGuessedParameterAsALongInABatch() throws Exception {
    try (Connection connection = jdbc()) {
      update(
          connection,
          "CREATE TABLE spans AS SELECT range AS k, 9007199254740993 AS start, 0::BIGINT AS stop,"
              + " 0::DOUBLE AS part FROM range(3)");

      try (PreparedStatement end =
          connection.prepareStatement(
              "UPDATE spans SET stop = start + ?, part = k * ? WHERE k = ?")) {
        for (int k : new int[] {0, 1, 2, 1}) {
          end.setLong(1, 2 * k);
          end.setDouble(2, k / 2.0);
          end.setLong(3, k);
          end.addBatch();
        }
        end.executeBatch();
        for (long offset : new long[] {1, 9007199254740993L}) {
          end.setLong(1, offset);
          end.addBatch();
        }
        assertThatThrownBy(end::executeBatch).hasStackTraceContaining("may be rounded");
      }

      assertThat(
              value(
                  connection,
                  "count(*) FROM spans WHERE stop = start + 2 * k AND part = k * k / 2"))
          .isEqualTo(3);
    }
  }

  @Test
  void shouldUseADoubleThatAClientHasChosenForAGuessedParameter() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE masses AS SELECT 1000::BIGINT AS n, 0::DOUBLE AS total");
      try (FlightSqlClient client = client();
          Float8Vector factor = new Float8Vector("0", allocator)) {
        factor.setSafe(0, 1e17);
        factor.setValueCount(1);
        var scale = client.prepare("UPDATE masses SET total = n * ?", AS_ADMIN);
        scale.setParameters(VectorSchemaRoot.of(factor));

        assertThat(scale.executeUpdate(AS_ADMIN)).isOne();
        scale.close(AS_ADMIN);
      }
      assertThat(value(connection, "count(*) FROM masses WHERE total = 1e20")).isOne();
    }
  }

  @Test
  void shouldRefuseAGuessedParameterInThePostgresDialect() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TABLE shares AS SELECT 7::BIGINT AS n, 0::DOUBLE AS half");
      update(connection, "SET dialect = 'postgresql'");

      try (PreparedStatement guessed =
              connection.prepareStatement(
                  "UPDATE shares SET half = (ARRAY[n] || ARRAY[?])[1] / 2");
          PreparedStatement cast =
              connection.prepareStatement("UPDATE shares SET half = n / ?::DOUBLE PRECISION")) {
        guessed.setDouble(1, 2);
        assertThatThrownBy(guessed::executeUpdate).hasStackTraceContaining("Cast the parameter");
        cast.setDouble(1, 2);
        assertThat(cast.executeUpdate()).isOne();
      }
      assertThat(value(connection, "count(*) FROM shares WHERE half = 3.5")).isOne();
    }
  }

  @Test
  void shouldExecuteAPreparedStatementInItsDialectAndTransaction() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "SET dialect = 'postgresql'");
      update(connection, "PREPARE half (int) AS SELECT ($1 / 2 * 2 + $2)::bigint");
      update(connection, "SET dialect = 'duckdb'");
      update(connection, "PREPARE echo AS SELECT $1");
      for (String sql :
          List.of("EXECUTE half(7, 1 + 1)", "EXECUTE echo(8)", "EXECUTE echo(4.0 * 2)")) {
        try (Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery(sql)) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getLong(1)).isEqualTo(8);
        }
      }
      update(connection, "PREPARE put AS INSERT INTO t VALUES ($1, 0)");
      update(connection, "BEGIN");
      update(connection, "EXECUTE put(9001)");
      assertThat(value(connection, "count(*) FROM t WHERE id = 9001")).isOne();
      update(connection, "ROLLBACK");
    }

    assertThat(committedValue("count(*) FROM t WHERE id = 9001")).isZero();
    awaitInHistory("DEALLOCATE ALL");
  }

  @Test
  void shouldRollBackWhenTheClientDisconnects() throws Exception {
    Transaction transaction;
    try (FlightSqlClient client = client()) {
      transaction = client.beginTransaction(AS_ADMIN);
      client.executeUpdate("INSERT INTO t VALUES (10, 0)", transaction, AS_ADMIN);
    }

    awaitInHistory("without COMMIT");

    try (FlightSqlClient again = client()) {
      assertThatThrownBy(
              () -> again.executeUpdate("INSERT INTO t VALUES (11, 0)", transaction, AS_ADMIN))
          .hasMessageContaining("TRANSACTION_NOT_FOUND");
      assertThatThrownBy(() -> again.commit(transaction, AS_ADMIN))
          .hasMessageContaining("TRANSACTION_NOT_FOUND");
    }
    assertThat(committedValue("count(*) FROM t WHERE id IN (10, 11)")).isZero();
  }

  @Test
  void shouldNotShareTheConnectionOfAProxyAsASession() throws Exception {
    try (FlightSqlClient client = client()) {
      assertThatThrownBy(() -> client.beginTransaction(headers("admin", "x-forwarded-for")))
          .hasMessageContaining("cookie");
    }
  }

  @Test
  void shouldRunTransactionStatementsThroughJdbc() throws Exception {
    try (Connection connection = jdbc();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, 0)")) {
      for (long id : new long[] {20, 21}) {
        update(connection, "BEGIN");
        insert.setLong(1, id);
        insert.executeUpdate();
        assertThat(value(connection, "count(*) FROM t WHERE id = " + id)).isOne();
        assertThat(committedValue("count(*) FROM t WHERE id = " + id)).isZero();
        update(connection, id == 20 ? "ROLLBACK" : "COMMIT");
      }
    }
    assertThat(committedValue("sum(id) FROM t WHERE id IN (20, 21)")).isEqualTo(21);
  }

  @Test
  void shouldLeaveTheTransactionWhenCommitFails() throws Exception {
    try (Connection connection = jdbc();
        Connection other = jdbc()) {
      update(other, "INSERT INTO t VALUES (30, 0)");
      update(connection, "BEGIN");
      update(connection, "UPDATE t SET n = n + 1 WHERE id = 30");
      update(other, "UPDATE t SET n = n + 10 WHERE id = 30");

      assertThatThrownBy(() -> update(connection, "COMMIT"))
          .hasMessageContaining("COMMIT_CONFLICT");

      update(connection, "BEGIN");
      update(connection, "UPDATE t SET n = n + 1 WHERE id = 30");
      update(connection, "COMMIT");
      assertThat(value(other, "n FROM t WHERE id = 30")).isEqualTo(11);
    }
  }

  @Test
  void shouldScopeTemporaryTablesToAJdbcConnection() throws Exception {
    try (Connection connection = jdbc()) {
      update(connection, "CREATE TEMP TABLE scratch AS SELECT 5 AS n");

      assertThat(value(connection, "n FROM scratch")).isEqualTo(5);
      assertThatThrownBy(() -> committedValue("n FROM scratch"))
          .hasMessageContaining("TABLE_NOT_FOUND");
    }
    awaitInHistory("DISCARD TEMP");
  }

  @Test
  void shouldContinueTheTransactionOfAClientThatDiscardedItsCookie() throws Exception {
    try (FlightSqlClient client = client()) {
      CallOption stale = initialCookies();
      client.executeUpdate("BEGIN", AS_ADMIN, stale);
      client.executeUpdate("INSERT INTO t VALUES (9101, 0)", AS_ADMIN, stale);
      client.executeUpdate("ROLLBACK", AS_ADMIN, stale);
      client.executeUpdate("INSERT INTO t VALUES (9102, 0)", AS_ADMIN, stale);
    }

    assertThat(committedValue("sum(id) FROM t WHERE id IN (9101, 9102)")).isEqualTo(9102);
  }

  /** Returns the cookies of a new session, which no response changes. */
  private static CallOption initialCookies() {
    FlightCallHeaders headers = new FlightCallHeaders();
    headers.insert("cookie", "weir_cluster=c;weir_session=" + UUID.randomUUID());
    return new HeaderCallOption(headers);
  }

  /** Waits for a statement that the server runs on its own. */
  private static void awaitInHistory(String text) throws InterruptedException {
    TestingCluster.await(
        () ->
            node.gateway().history(ADMIN, 100).stream()
                .anyMatch(
                    query -> query.sql().contains(text) && query.state() == QueryState.SUCCEEDED));
  }

  private static FlightSqlClient client() {
    Location location = Location.forGrpcInsecure("127.0.0.1", server.port());
    return new FlightSqlClient(FlightClient.builder(allocator, location).build());
  }

  private static CallOption headers(String token, String... proxyHeaders) {
    FlightCallHeaders headers = new FlightCallHeaders();
    headers.insert("authorization", "Bearer " + token);
    List.of(proxyHeaders).forEach(name -> headers.insert(name, "127.0.0.1"));
    return new HeaderCallOption(headers);
  }

  private static Connection jdbc() throws SQLException {
    return new ArrowFlightJdbcDriver()
        .connect(
            "jdbc:arrow-flight-sql://127.0.0.1:"
                + server.port()
                + "/?useEncryption=false&token=admin",
            new Properties());
  }

  private static void update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static long committedValue(String select) throws SQLException {
    try (Connection connection = jdbc()) {
      return value(connection, select);
    }
  }

  private static long value(Connection connection, String select) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT " + select)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
