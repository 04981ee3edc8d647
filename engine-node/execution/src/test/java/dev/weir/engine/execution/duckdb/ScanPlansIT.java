package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that DuckDB plans a query in the same way after schema changes and deletes. */
class ScanPlansIT {
  private static final String QUERY =
      "SELECT %s, count(*) FROM facts JOIN keys USING (id) WHERE n > 10 GROUP BY 1";

  @Test
  void shouldKeepStatisticsAndPushdown(@TempDir Path folder) throws Exception {
    try (TestingEngine engine = new TestingEngine(folder)) {
      TestingIcebergWarehouse warehouse = engine.warehouse();
      Types.LongType bigint = Types.LongType.get();
      warehouse.table("keys", optional(1, "id", bigint));
      warehouse.insert("keys", "FROM range(5000)");
      Table facts =
          warehouse.table(
              "facts",
              optional(1, "id", bigint),
              optional(2, "dropped", bigint),
              optional(3, "kind", bigint),
              optional(4, "n", Types.IntegerType.get()));
      DataFile file =
          warehouse.insert("facts", "SELECT range, range, range % 7, range::INT FROM range(50000)");
      JsonNode before = plan(engine, QUERY.formatted("kind"));
      assertPlannedWithStatistics(before);

      facts.updateSchema().deleteColumn("dropped").renameColumn("kind", "sort").commit();
      facts.updateSchema().addColumn("kind", bigint).updateColumn("n", bigint).commit();
      assertPlannedWithStatistics(plan(engine, QUERY.formatted("sort")));

      new TestingDeletes(warehouse, folder).byPosition("facts", file, List.of(20L, 30_000L));
      assertPlannedWithStatistics(plan(engine, QUERY.formatted("sort")));

      warehouse.insert("facts", "SELECT range, range % 7, range, range FROM range(20)");
      warehouse.insert("facts", "SELECT range, range % 7, range, range FROM range(30)");
      facts.refresh();
      facts.updateSchema().addColumn("last", bigint).commit();
      warehouse.insert("facts", "SELECT range, range % 7, range, range, range FROM range(20)");
      assertPlannedWithStatistics(plan(engine, QUERY.formatted("sort")));
    }
  }

  private static void assertPlannedWithStatistics(JsonNode plan) {
    assertProbesWithFacts(plan);
    // This operator requires the minimum and maximum of the key.
    assertThat(plan.toString()).contains("PERFECT_HASH_GROUP_BY");
  }

  private static void assertProbesWithFacts(JsonNode plan) {
    JsonNode join = plan;
    while (!join.path("name").asText().equals("HASH_JOIN")) {
      join = join.path("children").required(0);
    }
    JsonNode probe = join.path("children").get(0);
    assertThat(probe.toString()).doesNotContain("JOIN");
    assertThat(probe.findValues("Filters").toString()).as("%s", plan).contains("> 10");
    // DuckDB assumes that a fifth of the rows satisfy the range condition.
    assertThat(estimate(probe)).as("%s", plan).isBetween(9_900L, 10_100L);
  }

  /** A union has no estimate of its own. */
  private static long estimate(JsonNode node) {
    JsonNode rows = node.path("extra_info").path("Estimated Cardinality");
    return rows.isMissingNode()
        ? node.path("children").valueStream().mapToLong(ScanPlansIT::estimate).sum()
        : rows.asLong();
  }

  private static JsonNode plan(TestingEngine engine, String sql) throws Exception {
    try (SqlSession session =
            engine.sessions().open(TestingEngine.context(TestingEngine.request(sql)), sql);
        Statement statement = session.connection().createStatement();
        ResultSet plan = statement.executeQuery("EXPLAIN (FORMAT json) " + session.sql())) {
      assertThat(plan.next()).isTrue();
      return new ObjectMapper().readTree(plan.getString(2)).get(0);
    }
  }
}
