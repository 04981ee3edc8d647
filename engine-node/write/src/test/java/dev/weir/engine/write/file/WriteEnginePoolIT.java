package dev.weir.engine.write.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteEnginePoolIT {
  private static final String MEMORY_LIMIT = "SELECT current_setting('memory_limit')";

  private static TestingEngine engine;

  @BeforeAll
  static void open(@TempDir Path root) throws IOException {
    engine = new TestingEngine(root);
  }

  @AfterAll
  static void close() throws Exception {
    engine.close();
  }

  @Test
  void shouldShareTheNodesMemoryAmongWrites() throws SQLException {
    try (Connection one = engine.sessions().connect();
        Connection other = engine.sessions().connect();
        Statement statement = one.createStatement()) {
      statement.execute("CREATE TEMP TABLE held AS SELECT hash(range) FROM range(2000000)");

      String used = value(other, "SELECT sum(memory_usage_bytes) FROM duckdb_memory()");

      assertThat(Long.parseLong(used)).isGreaterThan(15_000_000);
      assertThat(value(other, MEMORY_LIMIT)).isEqualTo("512.0 MiB");
    }
  }

  @Test
  void shouldCountTheSessionsAndConnectionsOfAWriteOnce() throws SQLException {
    ClusterDefinition cluster = ClusterDefinition.newBuilder().setMemoryBytes(64L << 20).build();
    QueryContext context = TestingEngine.context(TestingEngine.request("SELECT 1"));
    try (SessionOpener.Reservation memory = engine.sessions().reserve(context.queryId(), cluster);
        SqlSession session = engine.sessions().open(context, "SELECT 1");
        Connection internal = engine.sessions().connect()) {
      assertThat(value(internal, MEMORY_LIMIT)).isEqualTo("64.0 MiB");
    }
  }

  @Test
  void shouldRunAStatementWhileAResultIsOpen() throws SQLException {
    long count = 0;
    try (Connection connection = engine.sessions().connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("FROM range(1000000)")) {
      assertThat(value(connection, "SELECT 7")).isEqualTo("7");
      while (rows.next()) {
        count++;
      }
    }

    assertThat(count).isEqualTo(1_000_000);
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getString(1) : "";
    }
  }
}
