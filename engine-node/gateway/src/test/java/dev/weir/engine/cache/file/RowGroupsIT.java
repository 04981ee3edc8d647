package dev.weir.engine.cache.file;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that only the row groups that can match a filter are fetched from a bucket. */
@Timeout(120)
@EnabledOnOs(OS.LINUX) // other systems fetch whole files
class RowGroupsIT {
  private static final int ROWS = 100_000;
  private static final int GROUP_ROWS = 2_048;

  /**
   * Columns of every type, as expressions that increase with the key, so that a constant can be
   * computed for any row.
   */
  private static final List<Column> COLUMNS =
      List.of(
          new Column("i", "(id - 50000)::INTEGER"),
          new Column("l", "id * 100000000000"),
          new Column("f", "(id / 4)::FLOAT"),
          new Column("d", "id / 8 - 1000"),
          new Column("n4", "(id / 100)::DECIMAL(9, 2)"),
          new Column("n8", "((id - 50000) / 100)::DECIMAL(18, 4)"),
          new Column("n16", "((id - 50000) * 10)::DECIMAL(38, 6)"),
          new Column("t", "'text ' || lpad(id::VARCHAR, 9, '0')"),
          new Column("day", "DATE '1960-01-01' + (id // 4)::INTEGER"),
          new Column("moment", "TIMESTAMP '1969-12-01 00:00:00' + to_minutes(id)"),
          new Column("tz", "TIMESTAMPTZ '2001-02-03 04:05:06+00' + to_seconds(id)"),
          new Column("clock", "TIME '00:00:00' + to_milliseconds(id)"),
          new Column("b", "id > 90000"),
          new Column("mostly_null", "CASE WHEN id > 98000 THEN id END"));

  private record Column(String name, String value) {}

  @TempDir static Path root;
  private static TestingBucket bucket;
  private static TestingNode remote;
  private static TestingNode local;

  @BeforeAll
  static void start() throws Exception {
    bucket = TestingBucket.start();
    Path far = Files.createDirectories(root.resolve("far"));
    Path near = Files.createDirectories(root.resolve("near"));
    remote =
        TestingNode.withStatements(
            far, new TestingIcebergWarehouse(far, bucket.store()), RowGroupsIT::withoutHotTier);
    local =
        TestingNode.withStatements(
            near, new TestingIcebergWarehouse(near), RowGroupsIT::withoutHotTier);
    String columns =
        COLUMNS.stream().map(column -> column.value() + " AS " + column.name()).toList().toString();
    for (TestingNode node : List.of(remote, local)) {
      node.administer(
          "CREATE TABLE wide PRIMARY KEY (id) WITH (row_group_rows = "
              + GROUP_ROWS
              + ") AS SELECT id, hash(id) AS h, "
              + columns.substring(1, columns.length() - 1)
              + " FROM (SELECT range AS id FROM range("
              + ROWS
              + "))");
    }
  }

  private static EngineConfig withoutHotTier(EngineConfig config) {
    return config.withCaches(config.caches().withHotBytesMax(0));
  }

  @AfterAll
  static void stop() throws Exception {
    remote.close();
    local.close();
    bucket.close();
  }

  static List<String> conditions() throws SQLException {
    List<String> conditions =
        new ArrayList<>(
            List.of(
                "id = 77",
                "id IN (5, 50000, 99999)",
                "id = -1",
                "id = 2047 OR id = 2048",
                "id BETWEEN 2040 AND 2050 AND h > 0",
                "mostly_null IS NOT NULL",
                "mostly_null IS NULL AND id > 99000",
                "t LIKE 'text 00000001%'",
                "id < 5000 AND id > 6000"));
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement()) {
      for (Column column : COLUMNS) {
        try (ResultSet rows =
            statement.executeQuery(
                "SELECT ("
                    + column.value()
                    + ")::VARCHAR FROM (VALUES (12287), (12288), (99990)) AS rows(id) ORDER BY id")) {
          List<String> values = new ArrayList<>();
          while (rows.next()) {
            if (rows.getString(1) != null) {
              values.add("'" + rows.getString(1) + "'");
            }
          }
          String least = values.getFirst();
          String most = values.getLast();
          conditions.add(column.name() + " = " + most);
          conditions.add(column.name() + " BETWEEN " + least + " AND " + least);
          conditions.add(column.name() + " IN (" + String.join(", ", values) + ")");
          conditions.add(column.name() + " > " + most);
        }
      }
    }
    return conditions;
  }

  @ParameterizedTest
  @MethodSource("conditions")
  void shouldReturnTheSameResultsAsAFullScan(String condition) {
    String sql = "SELECT count(*), sum(id), min(t), max(h) FROM wide WHERE " + condition;

    assertThat(json(remote.run(sql))).isEqualTo(json(local.run(sql)));
    assertThat(metric("weir_file_cache_doubts_total")).isZero();
  }

  @Test
  void shouldFetchFewBytesForAKeyLookup() {
    double before = metric("weir_file_cache_fetched_bytes_total");
    String sql = "SELECT * FROM wide WHERE id = ";
    QueryHandle near = remote.run(sql + 30_000);
    double first = metric("weir_file_cache_fetched_bytes_total") - before;
    QueryHandle again = remote.run(sql + 30_001);

    assertThat(json(near)).isEqualTo(json(local.run(sql + 30_000)));
    assertThat(json(again)).isEqualTo(json(local.run(sql + 30_001)));
    assertThat(near.status().stats().bytesFetched()).isPositive().isLessThan((long) first + 50_000);
    assertThat(again.status().stats().bytesFetched()).isZero();

    assertThat(metric("weir_file_cache_fetched_bytes_total") - before).isEqualTo(first);
    assertThat(first).isPositive().isLessThan(600_000);
  }

  private static double metric(String name) {
    return remote.metrics().getSampleValue(name);
  }

  @Test
  void shouldFetchOnlyMatchingRowGroupsOfAFileWithDeletes() {
    remote.administer(
        "CREATE TABLE thinned PRIMARY KEY (id) WITH (row_group_rows = 2048) AS"
            + " SELECT range AS id, md5(range::VARCHAR) AS h FROM range(200000)");
    // Row 5 of the first row group is deleted, but not row 5 of the others.
    remote.administer("DELETE FROM thinned WHERE id IN (5, 4100, 150000)");
    double before = metric("weir_file_cache_fetched_bytes_total");
    String ids = "SELECT id FROM thinned WHERE h <> '' AND id IN (%s) ORDER BY id";

    assertThat(json(remote.run(ids.formatted("4100, 4101")))).isEqualTo("[[4101]]");
    assertThat(json(remote.run(ids.formatted("5, 6, 2053, 4100, 149999, 150000"))))
        .isEqualTo("[[6],[2053],[149999]]");
    assertThat(metric("weir_file_cache_fetched_bytes_total") - before).isLessThan(600_000);
    assertThat(json(remote.run("SELECT id, h < 'g' FROM thinned ORDER BY id LIMIT 2 OFFSET 4")))
        .isEqualTo("[[4,true],[6,true]]");
  }
}
