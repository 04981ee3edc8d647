package dev.weir.engine.analyzer.lineage;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests column and table lineage with statements over real tables. */
class StatementLineageIT {
  @TempDir static Path folder;
  private static TestingNode node;

  @BeforeAll
  static void start() throws Exception {
    node = TestingNode.withStatements(folder);
    node.warehouse()
        .table(
            "t",
            optional(1, "a", Types.IntegerType.get()),
            optional(2, "b", Types.StringType.get()),
            optional(3, "l", Types.ListType.ofOptional(4, Types.IntegerType.get())));
    node.warehouse()
        .table(
            "u",
            optional(1, "a", Types.IntegerType.get()),
            optional(2, "x", Types.IntegerType.get()));
    node.warehouse()
        .view(
            "v",
            "SELECT a + 1 AS k, b FROM t",
            optional(1, "k", Types.IntegerType.get()),
            optional(2, "b", Types.StringType.get()));
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  /**
   * In the expected lineage, commas separate result columns, a dash means no source, and a question
   * mark means unknown.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT a FROM t, u | ?",
        "SELECT t.A, b AS c, t.a + x, 1 FROM t, u | t.a, t.b, t.a u.x, -",
        "SELECT * FROM t | t.a, t.b, t.l",
        "SELECT * EXCLUDE (l) REPLACE (concat(b, a) AS b) FROM t | t.a, t.a t.b",
        "SELECT u.*, b FROM t JOIN u USING (a) | u.a, u.x, t.b",
        "SELECT * FROM t JOIN u USING (a) | t.a, t.b, t.l, u.x",
        "SELECT a FROM t FULL JOIN u USING (a) | t.a u.a",
        "SELECT a, x FROM t NATURAL RIGHT JOIN u | u.a, u.x",
        "SELECT * FROM t SEMI JOIN u USING (a) | t.a, t.b, t.l",
        "SELECT a AS n, n + 1 AS m, m * 2 FROM t | t.a, t.a, t.a",
        "SELECT one + two FROM u AS x(one, two) | u.a u.x",
        "SELECT k, b FROM v | v.k, v.b",
        "WITH w(p) AS (SELECT sum(a) FROM t GROUP BY b), y AS (SELECT p * 2 AS q FROM w) SELECT q FROM y | t.a",
        "SELECT a FROM t UNION ALL SELECT x FROM u | t.a u.x",
        "SELECT a, 'x' AS z FROM t UNION BY NAME SELECT x AS z, a FROM u | t.a u.a, u.x",
        "SELECT a FROM t EXCEPT SELECT x FROM u | t.a",
        "SELECT (SELECT max(x) FROM u WHERE u.a = t.a) FROM t | u.x",
        "SELECT EXISTS (FROM u WHERE u.a = t.a), b FROM t | -, t.b",
        "SELECT a IN (SELECT x FROM u) FROM t | t.a u.x",
        "SELECT list_transform(l, lambda e: e + a) FROM t | t.a t.l",
        "SELECT q FROM t, unnest(t.l) AS n(q) | t.l",
        "SELECT s.p, s.q FROM (SELECT {p: a, q: b} AS s FROM t) | t.a, t.b",
        "SELECT max(a) FILTER (x > 1) OVER (PARTITION BY b) FROM t JOIN u USING (a) | t.a t.b u.x",
        "SELECT t FROM t | t.a t.b t.l",
        "SELECT current_date, b FROM t | -, t.b",
        "SELECT n FROM (SELECT n.* FROM t, unnest(t.l) AS n) | t.l",
        "SELECT v.col1 FROM t, LATERAL (VALUES (1, a), (2, length(b))) v | t.a t.b",
        "WITH unused AS (PIVOT t ON b IN ('x') USING sum(a)) SELECT x FROM u | u.x",
        "SELECT q FROM (SELECT max(COLUMNS(*)), a FROM u) s(p, q) | ?",
        "SELECT (SELECT b -> 'k') FROM t | ?",
        "SELECT COLUMNS('[ab]') FROM t | ?",
        "FROM (PIVOT t ON b IN ('x') USING sum(a)) | ?",
        "WITH RECURSIVE r AS (SELECT a FROM t UNION ALL SELECT a + 1 FROM r WHERE a < 3) FROM r | ?",
        "SELECT table_name, a FROM information_schema.tables, t | ?"
      })
  void shouldFindSourceColumnsOfEachResultColumn(String sql, String expected) {
    assertThat(columns(sql)).isEqualTo(expected);
  }

  private static String columns(String sql) {
    try (SqlSession session =
        node.node().sessions().openEmpty(TestingEngine.context(TestingEngine.request(sql)), sql)) {
      var columns = session.sources().columns();
      return columns == null
          ? "?"
          : columns.stream()
              .map(
                  sources ->
                      sources.isEmpty() ? "-" : String.join(" ", names(List.copyOf(sources))))
              .collect(Collectors.joining(", "))
              .replace("default.", "");
    }
  }

  @Test
  void shouldRecordTablesReadAndWritten() {
    // Given
    TableUseLog before = node.gateway().listTableUses(Map.of()).getFirst();
    long known = before.uses().isEmpty() ? 0 : before.uses().getLast().number();

    // When
    node.administer(
        "CREATE TABLE made PRIMARY KEY (id) AS SELECT a AS id, x AS n FROM t JOIN u USING (a)");
    node.administer("INSERT INTO made (n, id) SELECT k, a FROM v, u");
    node.administer("INSERT INTO made SELECT a, x FROM u ON CONFLICT DO UPDATE SET n = excluded.n");
    node.administer("UPDATE made SET n = (SELECT max(a) FROM t) WHERE id > 0");
    node.administer("DELETE FROM made WHERE id IN (SELECT x FROM u)");
    node.administer("CREATE VIEW seen AS SELECT n AS m FROM made");
    node.administer("CREATE OR REPLACE TABLE made PRIMARY KEY (id) AS SELECT * FROM made");
    node.administer("ALTER TABLE made RENAME TO done");
    node.run("SELECT k FROM v");
    node.run("SELECT 1");
    node.run("EXPLAIN SELECT * FROM t");
    node.administer("INSERT INTO done VALUES (7, 8)");

    // Then
    TableUseLog log = node.gateway().listTableUses(Map.of(before.id(), known)).getFirst();
    assertThat(log.uses().stream().flatMap(use -> use.made().stream()))
        .extracting(StatementLineageIT::text)
        .containsExactly(
            "made! of t u: {id=[t.a], n=[u.x]}",
            "made of u v: {n=[v.k], id=[u.a]}",
            "made of u: {id=[u.a], n=[u.x]}",
            "made of t: {n=[t.a]}",
            "made of u: {}",
            "seen! of made: {m=[made.n]}",
            "made of : {}",
            "done! of : {} from made",
            "done of : {}");
    assertThat(log.uses().get(1).views())
        .extracting(StatementLineageIT::text)
        .containsExactly("v! of t: {k=[t.a], b=[t.b]}");
    TableUse query = log.uses().get(8);
    assertThat(query.sql()).isEqualTo("SELECT k FROM v");
    assertThat(query.principal()).isEqualTo("ada");
    assertThat(query.reads()).containsExactly("default.t", "default.v");
    assertThat(log.uses()).hasSize(10);
  }

  @Test
  void shouldRecordTheColumnsOfMergeAndJoinedChanges() {
    // Given
    node.administer("CREATE TABLE merged (id INT PRIMARY KEY, n INT, label VARCHAR)");
    node.administer("CREATE TABLE bag (n INT, m INT)");
    TableUseLog before = node.gateway().listTableUses(Map.of()).getFirst();
    long known = before.uses().getLast().number();

    // When
    node.administer(
        "MERGE INTO merged USING (FROM t JOIN u USING (a)) s ON id = a"
            + " WHEN MATCHED AND x > 0 THEN UPDATE SET label = b WHEN MATCHED THEN DO NOTHING"
            + " WHEN NOT MATCHED THEN INSERT (id, n) VALUES (a, x + 1)"
            + " WHEN NOT MATCHED BY SOURCE THEN DELETE");
    node.administer("UPDATE bag SET m = x FROM u WHERE n = a");
    node.administer("WITH w AS (FROM u) DELETE FROM merged USING w WHERE id = a");
    node.administer("WITH w AS (FROM u) INSERT INTO bag BY NAME SELECT x AS m FROM w");

    // Then
    TableUseLog log = node.gateway().listTableUses(Map.of(before.id(), known)).getFirst();
    assertThat(log.uses().stream().flatMap(use -> use.made().stream()))
        .extracting(StatementLineageIT::text)
        .containsExactly(
            "merged of t u: {id=[t.a], n=[u.x], label=[t.b]}",
            "bag of u: {m=[u.x]}",
            "merged of u: {}",
            "bag of u: {m=[u.x]}");
  }

  private static String text(Derivation derivation) {
    String columns =
        derivation.columns() == null
            ? "?"
            : derivation.columns().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + names(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    String text =
        derivation.target()
            + (derivation.replaced() ? "!" : "")
            + " of "
            + String.join(" ", derivation.sources())
            + ": "
            + columns
            + (derivation.renamedFrom() == null ? "" : " from " + derivation.renamedFrom());
    return text.replace("default.", "");
  }

  private static List<String> names(List<SourceColumn> columns) {
    return columns.stream().map(column -> column.table() + "." + column.column()).sorted().toList();
  }
}
