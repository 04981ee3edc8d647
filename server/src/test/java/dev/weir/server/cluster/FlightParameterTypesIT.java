package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingFlightServer.AS_ADMIN;
import static dev.weir.server.cluster.TestingFlightServer.update;
import static dev.weir.server.cluster.TestingFlightServer.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.server.testing.TestingBucketConnection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Flight SQL parameters whose type Weir must guess. */
@Timeout(120)
class FlightParameterTypesIT {
  private static final String WIDE_IDS = "(7), (9007199254740993), (9007199254740995)";

  @TempDir static Path folder;
  private static TestingFlightServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new TestingFlightServer(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @Test
  void shouldNotRoundALongThroughAParameterThatIsAdvertisedAsADouble() throws Exception {
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc();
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT id % ? AS v INTO \"a copy\" FROM IDS | 15",
        "WITH w AS (FROM IDS) SELECT id % ? v INTO TEMP TABLE \"a copy\" FROM w; | 15",
        "CREATE TABLE \"a copy\" AS SELECT id % $n AS v FROM IDS WHERE id % $n < 7 | 8",
        "CREATE TABLE \"a copy\" AS SELECT nextval('copies'), id % ? AS v FROM IDS | 15",
        "CREATE TABLE \"a copy\" AS SELECT nextval('copies'), id % ? AS v FROM IDS WITH NO DATA | 0"
      })
  void shouldRetainTheClausesAroundAQueryWithADoubleColumn(String sql, long sum) throws Exception {
    try (Connection connection = server.jdbc()) {
      update(connection, "CREATE SEQUENCE IF NOT EXISTS copies");
      try (PreparedStatement create =
          connection.prepareStatement(sql.replace("IDS", "(VALUES " + WIDE_IDS + ") t(id)"))) {
        create.setLong(1, 10);
        create.executeUpdate();
      }

      long actual =
          value(connection, "coalesce(sum(v), 0) FROM \"a copy\" WHERE typeof(v) = 'DOUBLE'");
      update(connection, "DROP TABLE \"a copy\"");
      assertThat(actual).isEqualTo(sum);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1152921504606846976::DECIMAL(38, 0)",
        "-9223372036854775808::HUGEINT",
        "1000000000000000000000000000000::HUGEINT",
        "0.000000012345::DECIMAL(38, 18)"
      })
  void shouldStoreTheDoubleThatTheQueryReturns(String number) throws Exception {
    String query = "SELECT n + ? AS v FROM (VALUES (" + number + ")) t(n)";
    try (Connection connection = server.jdbc();
        PreparedStatement select = connection.prepareStatement(query);
        PreparedStatement create =
            connection.prepareStatement("CREATE OR REPLACE TABLE stored AS " + query)) {
      select.setLong(1, 0);
      create.setLong(1, 0);
      create.executeUpdate();

      try (PreparedStatement read = connection.prepareStatement("FROM stored")) {
        assertThat(readColumn(read)).hasSize(1).isEqualTo(readColumn(select));
      }
    }
  }

  @Test
  void shouldNotRoundTheDoubleColumnOfANewTable() throws Exception {
    try (Connection connection = server.jdbc()) {
      for (String value : List.of("id", "id::DECIMAL(38, 0)", "id::DECIMAL(38, 2) * 0.001")) {
        try (PreparedStatement create =
            connection.prepareStatement(
                "CREATE TABLE rounded AS SELECT %s + ? AS \"it's\" FROM (VALUES (%s)) t(id)"
                    .formatted(value, "1234567890123456798"))) {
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
    try (Connection connection = server.jdbc();
        FlightSqlClient client = server.client()) {
      var create =
          client.prepare(
              "CREATE TABLE digits AS SELECT id % ? AS v FROM (VALUES " + WIDE_IDS + ") t(id)",
              AS_ADMIN);
      try (VectorSchemaRoot row =
          VectorSchemaRoot.create(create.getParameterSchema(), server.allocator())) {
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
        Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
      update(connection, "CREATE TABLE masses AS SELECT 1000::BIGINT AS n, 0::DOUBLE AS total");
      try (FlightSqlClient client = server.client();
          Float8Vector factor = new Float8Vector("0", server.allocator())) {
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
    try (Connection connection = server.jdbc()) {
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
}
