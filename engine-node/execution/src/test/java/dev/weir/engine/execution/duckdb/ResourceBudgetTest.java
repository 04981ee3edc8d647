package dev.weir.engine.execution.duckdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceBudgetTest {
  private static final long MIB = 1L << 20;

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
