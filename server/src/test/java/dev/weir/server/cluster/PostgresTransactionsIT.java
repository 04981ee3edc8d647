package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.protocol.postgres.PostgresServer;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/**
 * Tests transactions and temporary tables through pgjdbc, with a real meta node and a compute node.
 */
@Timeout(120)
class PostgresTransactionsIT {
  @TempDir static Path folder;
  private static TestingCluster cluster;
  private static EngineNode node;
  private static PostgresServer server;

  @BeforeAll
  static void start() throws Exception {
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

  @Test
  void shouldRollBackToASavepointOnlyIfThatIsExact() throws Exception {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      run(connection, "SAVEPOINT a; INSERT INTO t VALUES (20); ROLLBACK TO a");
      run(connection, "INSERT INTO t VALUES (21); SAVEPOINT b");
      assertFails(connection, "INSERT INTO t VALUES (21)", "23505");
      run(connection, "ROLLBACK TO b; COMMIT");

      run(connection, "INSERT INTO t VALUES (22); SAVEPOINT c; INSERT INTO t VALUES (23)");
      assertFails(connection, "ROLLBACK TO c", "0A000");
      run(connection, "COMMIT");

      assertThat(committed(20, 29)).isEqualTo("[[21]]");
    }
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
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + server.port() + "/weir?user=admin&password=token");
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
