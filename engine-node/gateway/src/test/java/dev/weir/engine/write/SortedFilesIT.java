package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that each write produces sorted files, so that a key falls in only one row group of one
 * file.
 */
@Timeout(60)
class SortedFilesIT {
  @ParameterizedTest
  @CsvSource({"500MB, 1, 1", "600KB, 2, 6"})
  void shouldSortRowGroupsAndFilesByTheKey(
      String fileSize, int filesMin, int filesMax, @TempDir Path root) throws Exception {
    try (TestingNode node = TestingNode.withStatements(root)) {
      node.administer(
          "CREATE TABLE t (id BIGINT PRIMARY KEY, u UUID) WITH (target_file_size = '"
              + fileSize
              + "', row_group_rows = 2048)");
      node.administer("INSERT INTO t SELECT range, uuid() FROM range(100000) ORDER BY hash(range)");

      try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
          Statement statement = connection.createStatement();
          ResultSet ranges =
              statement.executeQuery(
                  "SELECT count(DISTINCT file_name), count(*), count(*) FILTER (least <= before)"
                      + " FROM (SELECT file_name, stats_min_value::BIGINT AS least,"
                      + " lag(stats_max_value::BIGINT) OVER (ORDER BY stats_min_value::BIGINT) AS"
                      + " before FROM parquet_metadata('"
                      + node.warehouse().folder()
                      + "/**/*.parquet') WHERE path_in_schema = 'id')")) {
        ranges.next();
        assertThat(ranges.getInt(1)).as("files").isBetween(filesMin, filesMax);
        assertThat(ranges.getInt(2)).as("row groups").isBetween(49, 55);
        assertThat(ranges.getInt(3)).as("row groups that share keys with another").isZero();
      }
    }
  }

  @Test
  void shouldSplitTablesWithAColumnNamedFileRowNumber(@TempDir Path root) throws Exception {
    try (TestingNode node = TestingNode.withStatements(root)) {
      node.administer(
          "CREATE TABLE t (id BIGINT PRIMARY KEY, file_row_number BIGINT, u UUID)"
              + " WITH (target_file_size = '600KB', row_group_rows = 2048)");
      node.administer("INSERT INTO t SELECT range, 7, uuid() FROM range(100000)");

      assertThat(
              TestingNode.json(
                  node.administer(
                      "SELECT count(*), count(DISTINCT id), sum(file_row_number) FROM t")))
          .isEqualTo("[[100000,100000,700000]]");
    }
  }
}
