package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.storage.iceberg.RowExpiration;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the table options for row retention, and the cutoff that the maintenance job uses. */
class RowRetentionIT {
  private static final Instant NOW = Instant.parse("2031-03-10T00:30:00Z");

  @TempDir Path root;

  @Test
  void shouldExpireOnlyRowsOlderThanTheCutoff() throws Exception {
    try (TestingStatements sql = new TestingStatements(root)) {
      for (String type : List.of("DATE", "TIMESTAMP", "TIMESTAMPTZ")) {
        // Given
        sql.run(
            "CREATE OR REPLACE TABLE t (id INT PRIMARY KEY, seen %s) WITH (".formatted(type)
                + "row_retention_column = 'SEEN', row_retention_days = 10)");
        sql.run("INSERT INTO t VALUES (1, '2031-02-28 00:30:00'), (2, NULL)");
        Table table = sql.table("t");
        RowExpiration rows = RowExpiration.of(table.schema(), table.properties()).orElseThrow();
        assertThat(rows.mayHaveExpiredRows(table, NOW)).as(type).isFalse();

        // When
        sql.run("INSERT INTO t VALUES (3, '2031-02-27 23:59:59')");

        // Then
        assertThat(rows.mayHaveExpiredRows(sql.table("t"), NOW)).as(type).isTrue();
        assertThat(sql.rows("SELECT id FROM t WHERE seen < '" + rows.cutoff(NOW) + "'"))
            .containsExactly("3");
      }
    }
  }

  @Test
  void shouldRejectOptionsThatCannotTakeEffect() throws Exception {
    try (TestingStatements sql = new TestingStatements(root)) {
      sql.run("CREATE TABLE t (id INT PRIMARY KEY, seen DATE)");

      Map.of(
              "row_retention_days = 5", "needs both",
              "row_retention_column = 'id', row_retention_days = 5", "not a date or timestamp",
              "row_retention_column = 'x', row_retention_days = 5", "does not have",
              "row_retention_column = 'seen', row_retention_days = '1.5'", "cannot be 1.5 days")
          .forEach(
              (options, message) -> {
                WeirExceptionAssert.by(() -> sql.run("ALTER TABLE t SET (" + options + ")"))
                    .has(ErrorCode.BAD_REQUEST)
                    .hasText(message);
                WeirExceptionAssert.by(
                        () -> sql.run("CREATE TABLE u (id INT, seen DATE) WITH (" + options + ")"))
                    .hasText(message);
              });
    }
  }
}
