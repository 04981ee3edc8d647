package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests PIVOT without a value list, whose result columns depend on the data. */
class PivotIT {
  @TempDir static Path folder;
  private static TestingNode node;

  @BeforeAll
  static void start() throws Exception {
    node = new TestingNode(folder);
    node.warehouse()
        .table(
            "sold",
            optional(1, "shop", Types.StringType.get()),
            optional(2, "season", Types.StringType.get()),
            optional(3, "n", Types.IntegerType.get()));
    node.warehouse()
        .insert(
            "sold",
            "VALUES ('a', 'spring', 1), ('a', 'autumn', 2), ('b', 'spring', 4), ('b', 'it''s', 8)");
    node.warehouse()
        .table(
            "empty",
            optional(1, "k", Types.StringType.get()),
            optional(2, "n", Types.IntegerType.get()));
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static List<String> columns(String sql) {
    return node.run(sql).status().columns().stream().map(ResultColumn::name).toList();
  }

  private static String rows(String sql) {
    return TestingNode.json(node.run(sql));
  }

  @Test
  void shouldCreateColumnForEachDistinctValue() {
    String sql = "PIVOT sold ON season USING sum(n) GROUP BY shop ORDER BY shop";
    assertThat(columns(sql)).containsExactly("shop", "autumn", "it's", "spring");
    assertThat(rows(sql)).isEqualTo("[[\"a\",2,null,1],[\"b\",null,8,4]]");
    // Run again, with the cached statement and the reused connection.
    assertThat(rows(sql + ";")).isEqualTo("[[\"a\",2,null,1],[\"b\",null,8,4]]");
  }

  @Test
  void shouldSupportPivotInSubquery() {
    assertThat(
            rows(
                "WITH big AS (SELECT * FROM sold WHERE n > 1) SELECT spring FROM (PIVOT big ON"
                    + " season, shop IN ('b') USING sum(n)) AS p (autumn, x, spring)"))
        .contains("4");
    assertThat(columns("FROM (PIVOT sold ON upper(season) || '!' USING count(*) GROUP BY shop)"))
        .containsExactly("shop", "AUTUMN!", "IT'S!", "SPRING!");
    assertThat(rows("UNPIVOT (PIVOT sold ON season USING sum(n) GROUP BY shop) ON spring"))
        .contains("spring");
  }

  @Test
  void shouldDescribePivotColumns() {
    StatementDescription described =
        node.gateway()
            .describe(
                dev.weir.engine.testing.TestingEngine.request(
                    "PIVOT sold ON season USING sum(n) GROUP BY shop"));
    assertThat(described.columns())
        .extracting("name")
        .containsExactly("shop", "autumn", "it's", "spring");
  }

  @Test
  void shouldPivotEmptyTable() {
    assertThat(columns("PIVOT empty ON k USING sum(n) GROUP BY n")).containsExactly("n");
  }

  @Test
  void shouldExplainTheMissingColumnsOfAnEmptyPivot() {
    for (String sql :
        List.of(
            "PIVOT empty ON k USING sum(n)",
            "SELECT spring FROM (PIVOT empty ON k USING count(*) GROUP BY n)")) {
      assertThatThrownBy(() -> node.run(sql))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.hint()).contains("list the values"));
      assertThat(columns(sql.replace("ON k", "ON k IN ('spring')"))).containsExactly("spring");
    }
  }

  @Test
  void shouldReportErrorPosition() {
    assertThatThrownBy(() -> node.run("PIVOT sold ON saeson USING sum(n)"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.COLUMN_NOT_FOUND);
              assertThat(e.position().column()).isEqualTo(15);
            });
  }
}
