package dev.weir.engine.execution.duckdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceBudgetTest {
  private static final long MIB = 1L << 20;
  private static final String USED = "SELECT sum(memory_usage_bytes) FROM duckdb_memory()";

  @Test
  void shouldEvictBuffersOnlyWhileNoOperationRuns(@TempDir Path folder) throws SQLException {
    try (DuckDBConnection root = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = root.createStatement()) {
      // Given a database file in memory, like one of the hot tier
      ResourceBudget budget =
          new ResourceBudget(root, new EngineConfig.SqlEngine(1, 256 * MIB, 50 * MIB));
      statement.execute("ATTACH '" + folder.resolve("hot.db") + "' AS hot");
      statement.execute("CREATE TABLE hot.t AS SELECT hash(range) AS h FROM range(5000000)");
      statement.execute("CHECKPOINT hot");
      statement.execute("SELECT sum(h) FROM hot.t");
      try (var unused = budget.claim(null)) {
        assertThat(budget.evictBuffers()).isFalse();
      }
      assertThat(Long.parseLong(select(statement, USED))).isGreaterThan(32 * MIB);

      // When
      assertThat(budget.evictBuffers()).isTrue();

      // Then
      assertThat(Long.parseLong(select(statement, USED))).isLessThanOrEqualTo(16 * MIB);
      assertThat(select(statement, "SELECT current_setting('memory_limit')"))
          .isEqualTo("256.0 MiB");
    }
  }

  private static String select(Statement statement, String sql) throws SQLException {
    try (ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"40, 50.0 MiB", "60, 60.0 MiB"})
  void shouldNotAddTheSpillLimitOfTheNodeToThatOfItsCluster(long mebibytes, String expected)
      throws SQLException {
    try (DuckDBConnection root = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = root.createStatement()) {
      ResourceBudget budget =
          new ResourceBudget(root, new EngineConfig.SqlEngine(1, 64 * MIB, 50 * MIB));

      try (var unusedQuery =
              budget.claim(
                  ClusterDefinition.newBuilder()
                      .setName("small")
                      .setSpillBytes(mebibytes * MIB)
                      .build());
          var unusedFill = budget.claim(null);
          ResultSet limit =
              statement.executeQuery("SELECT current_setting('max_temp_directory_size')")) {
        assertThat(limit.next()).isTrue();
        assertThat(limit.getString(1)).isEqualTo(expected);
      }
    }
  }
}
