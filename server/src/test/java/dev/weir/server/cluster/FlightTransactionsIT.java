package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingFlightServer.AS_ADMIN;
import static dev.weir.server.cluster.TestingFlightServer.headers;
import static dev.weir.server.cluster.TestingFlightServer.update;
import static dev.weir.server.cluster.TestingFlightServer.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryState;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.apache.arrow.flight.CallOption;
import org.apache.arrow.flight.FlightCallHeaders;
import org.apache.arrow.flight.HeaderCallOption;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.flight.sql.FlightSqlClient.Transaction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests transactions and temporary tables through the Flight SQL client and the JDBC driver. */
@Timeout(120)
class FlightTransactionsIT {
  private static final Caller ADMIN = TestingQueryRunner.ADMIN;

  @TempDir static Path folder;
  private static TestingFlightServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new TestingFlightServer(folder);
    try (Connection connection = server.jdbc()) {
      update(connection, "CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT)");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @Test
  void shouldRunSeveralTransactionsOfOneConnectionIndependently() throws Exception {
    try (FlightSqlClient client = server.client()) {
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
    try (Connection connection = server.jdbc()) {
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
  void shouldExecuteAPreparedStatementInItsDialectAndTransaction() throws Exception {
    try (Connection connection = server.jdbc()) {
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
    try (FlightSqlClient client = server.client()) {
      transaction = client.beginTransaction(AS_ADMIN);
      client.executeUpdate("INSERT INTO t VALUES (10, 0)", transaction, AS_ADMIN);
    }

    awaitInHistory("without COMMIT");

    try (FlightSqlClient again = server.client()) {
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
    try (FlightSqlClient client = server.client()) {
      assertThatThrownBy(() -> client.beginTransaction(headers("admin", "x-forwarded-for")))
          .hasMessageContaining("cookie");
    }
  }

  @Test
  void shouldRunTransactionStatementsThroughJdbc() throws Exception {
    try (Connection connection = server.jdbc(false);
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
    try (Connection connection = server.jdbc();
        Connection other = server.jdbc()) {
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
    try (Connection connection = server.jdbc()) {
      update(connection, "CREATE TEMP TABLE scratch AS SELECT 5 AS n");

      assertThat(value(connection, "n FROM scratch")).isEqualTo(5);
      assertThatThrownBy(() -> committedValue("n FROM scratch"))
          .hasMessageContaining("TABLE_NOT_FOUND");
    }
    awaitInHistory("DISCARD TEMP");
  }

  @Test
  void shouldContinueTheTransactionOfAClientThatDiscardedItsCookie() throws Exception {
    try (FlightSqlClient client = server.client()) {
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
            server.node().gateway().history(ADMIN, 100).stream()
                .anyMatch(
                    query -> query.sql().contains(text) && query.state() == QueryState.SUCCEEDED));
  }

  private static long committedValue(String select) throws SQLException {
    try (Connection connection = server.jdbc()) {
      return value(connection, select);
    }
  }
}
