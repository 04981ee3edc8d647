package dev.weir.engine.planner;

import static dev.weir.engine.testing.TestingEngine.ADA;
import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingEngine;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@link StatementColumns}: a statement must return the same result when its tables are
 * reduced to the columns that the analysis reports as needed.
 */
class StatementColumnsIT {
  @TempDir static Path folder;
  private static TestingEngine engine;

  @BeforeAll
  static void start() throws Exception {
    engine = new TestingEngine(folder);
    engine
        .warehouse()
        .table(
            "t",
            optional(1, "a", Types.IntegerType.get()),
            optional(2, "b", Types.StringType.get()),
            optional(3, "c", Types.IntegerType.get()));
    engine
        .warehouse()
        .insert("t", "SELECT range::INTEGER, 'b' || range, (range % 7)::INTEGER FROM range(40)");
    engine
        .warehouse()
        .table(
            "u",
            optional(1, "a", Types.IntegerType.get()),
            optional(2, "x", Types.IntegerType.get()),
            optional(3, "s", Types.IntegerType.get()));
    engine
        .warehouse()
        .insert("u", "SELECT range::INTEGER, (range * 3)::INTEGER, 1 FROM range(5, 30)");
    engine
        .warehouse()
        .table(
            "w",
            optional(
                1,
                "p",
                Types.StructType.of(
                    optional(2, "x", Types.IntegerType.get()),
                    optional(3, "y", Types.StringType.get()))),
            optional(4, "q", Types.IntegerType.get()));
    engine
        .warehouse()
        .insert("w", "SELECT {x: range::INTEGER, y: 'y'}, range::INTEGER FROM range(5)");
    engine
        .warehouse()
        .view(
            "v",
            "SELECT a AS k, upper(b) AS l FROM t WHERE c > 1",
            optional(1, "k", Types.IntegerType.get()),
            optional(2, "l", Types.StringType.get()));
  }

  @AfterAll
  static void stop() throws Exception {
    engine.close();
  }

  @AfterEach
  void cool() {
    engine.hot().setEnabled(false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT sum(a) FROM t | t=a",
        "SELECT count(*) FROM t | t=",
        "SELECT A FROM t WHERE \"C\" = 3 ORDER BY b LIMIT 4 | t=abc",
        "SELECT x.a FROM t AS x ORDER BY 1 | t=a",
        "SELECT * FROM t ORDER BY a | t=abc",
        "SELECT t.* FROM t JOIN u USING (a) ORDER BY a | t=abc, u=a",
        "SELECT * EXCLUDE (b) FROM t ORDER BY a | t=abc",
        "SELECT COLUMNS('[ac]') FROM t ORDER BY ALL | t=abc",
        "SELECT t FROM t ORDER BY t | t=abc",
        "SELECT z FROM t AS z ORDER BY z | t=abc",
        "SELECT #2 FROM t ORDER BY 1 | t=abc",
        "SELECT x.two FROM t AS x(one, two, three) ORDER BY 1 | t=abc",
        "SELECT p.n FROM (SELECT *, a + 1 AS n FROM t) p ORDER BY 1 | t=abc",
        "SELECT * FROM (SELECT a, c FROM t) ORDER BY ALL | t=ac",
        "WITH w AS (SELECT a FROM t) SELECT * FROM w ORDER BY a | t=a",
        "WITH RECURSIVE r(n) AS (SELECT min(a) FROM t UNION ALL SELECT n + 1 FROM r WHERE n < 5) SELECT * FROM r ORDER BY n | t=a",
        "SELECT a FROM t WHERE EXISTS (SELECT * FROM u WHERE u.a = t.a AND x > 30) ORDER BY a | t=a, u=ax",
        "SELECT a FROM t WHERE NOT EXISTS (SELECT 1 FROM u WHERE u.a = t.a) ORDER BY a | t=a, u=a",
        "SELECT a FROM t WHERE EXISTS (SELECT * FROM u GROUP BY ALL HAVING count(*) > 1) ORDER BY a | t=a, u=asx",
        "SELECT a FROM t WHERE a IN (SELECT x FROM u) ORDER BY a | t=a, u=ax",
        "SELECT a, (SELECT max(x) FROM u WHERE u.a < t.a) FROM t ORDER BY a | t=a, u=ax",
        "SELECT count(*) FROM t NATURAL JOIN u | t=abc, u=asx",
        "SELECT count(*) FROM t JOIN u ON t.c = u.x % 7 | t=c, u=x",
        "SELECT c, count(*) FROM t GROUP BY c HAVING min(b) > 'b1' ORDER BY c | t=bc",
        "SELECT a, row_number() OVER (PARTITION BY c ORDER BY b) FROM t ORDER BY a | t=abc",
        "SELECT a FROM t QUALIFY row_number() OVER (PARTITION BY c ORDER BY a) = 1 ORDER BY a | t=ac",
        "SELECT list_sort(list_transform(list(a), lambda e: e + 1)) FROM t | t=a",
        "FROM t ORDER BY a | t=abc",
        "SELECT name, v FROM (UNPIVOT (SELECT a, c FROM t) ON a, c INTO NAME name VALUE v) ORDER BY ALL | t=ac",
        "SELECT count(*) FROM (SUMMARIZE SELECT a FROM t) | t=abc",
        "SELECT k FROM v ORDER BY k | t=abc",
        "SELECT a FROM t UNION SELECT x FROM u ORDER BY 1 | t=a, u=ax",
        "SELECT l.a FROM t l, LATERAL (SELECT l.c + x AS n FROM u WHERE u.a = l.a) r ORDER BY ALL | t=ac, u=ax",
        "SELECT m.a FROM t m ASOF JOIN u ON m.a >= u.a ORDER BY 1 | t=a, u=a",
        "SELECT a FROM t POSITIONAL JOIN (SELECT x FROM u ORDER BY x) ORDER BY ALL | t=a, u=ax",
        "SELECT max(a) FILTER (WHERE c = 1), arg_max(b, a) FROM t | t=abc",
        "SELECT DISTINCT ON (c) c FROM t ORDER BY c | t=c",
        "SELECT CASE WHEN c = 1 THEN a ELSE 0 END AS n FROM t ORDER BY n | t=ac",
        "SELECT default.t.a FROM t ORDER BY 1 | t=a",
        "SELECT a AS b FROM t ORDER BY b | t=ab",
        "SELECT p.x FROM w ORDER BY 1 | w=p",
        "SELECT w.p.y FROM w LIMIT 1 | w=p",
        "SELECT p.* FROM w ORDER BY ALL | w=p",
        "SELECT a FROM t ORDER BY COLUMNS('[ac]') | t=abc",
        "SELECT s.a FROM t AS s, u WHERE s.a = u.a ORDER BY ALL | t=a, u=as",
        "SELECT current_date > DATE '2000-01-01' FROM t LIMIT 1 | t=",
      })
  void shouldFindColumnsThatStatementReads(String sql, String columns) {
    List<String> expected = engine.rows(sql);

    engine.hot().setEnabled(true);
    assertThat(engine.rows(sql)).isEqualTo(expected);

    assertThat(requestedColumns()).isEqualTo(columns);
    assertHot(TestingEngine.request(sql));
  }

  /** Returns the requested columns in the form {@code t=abc, u=ax}. */
  private static String requestedColumns() {
    return engine.hot().requestedColumns().entrySet().stream()
        .map(table -> table.getKey() + "=" + String.join("", table.getValue()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Asserts that the hot tier was used; a fallback to the data files would make the comparison
   * meaningless.
   */
  private static void assertHot(QueryRequest request) {
    try (SqlSession session =
        engine.sessions().open(TestingEngine.context(request), request.sql())) {
      assertThat(((DuckSession) session).plan().hot()).isNotEmpty();
    }
  }

  @Test
  void shouldIncludeColumnsReadByPoliciesAndFilters() {
    engine
        .warehouse()
        .table(
            "masked",
            optional(1, "a", Types.IntegerType.get()),
            optional(2, "b", Types.StringType.get()),
            optional(3, "c", Types.IntegerType.get()),
            optional(4, "d", Types.IntegerType.get()),
            optional(5, "e", Types.IntegerType.get()));
    engine.warehouse().insert("masked", "VALUES (1, 'x', 1, 7, 0), (2, 'y', 1, 8, 0)");
    engine
        .warehouse()
        .meta()
        .grant(
            ADA.principal(),
            "default.masked",
            Policy.newBuilder()
                .addPrivileges(Privilege.SELECT)
                .addRowFilters("c = 1")
                .putColumnMasks("b", "'*' || a")
                .setHash("masked")
                .build());
    engine.hot().setEnabled(true);

    assertThat(
            engine.rows(
                TestingEngine.request("SELECT b FROM masked")
                    .withFilters(
                        List.of(
                            new TableFilter("masked", "d", TableFilter.Operator.EQ, List.of(8))))))
        .containsExactly("*2");

    assertThat(requestedColumns()).isEqualTo("masked=abcd");
  }
}
