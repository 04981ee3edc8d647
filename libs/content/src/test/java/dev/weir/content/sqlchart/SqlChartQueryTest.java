package dev.weir.content.sqlchart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.query.StructuredQuery;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlChartQueryTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT a, count(*) n FROM t GROUP BY 1 ORDER BY 2 DESC LIMIT 5;          | t: a=a
          SELECT x.a AS "B b", date_trunc('month', d) m FROM s.t x GROUP BY ALL    | s.t: B b=a m=d/MONTH
          SELECT d::DATE AS day, floor(v / 20) * 20 AS v FROM t                    | t: day=d/DAY v=v/20.0
          WITH c AS (SELECT a AS b, sum(v) v FROM t GROUP BY 1) SELECT b, v FROM c | t: b=a
          WITH t AS (FROM t) SELECT hour(d) AS h FROM (SELECT * FROM t)            | t: h=d/HOUR_OF_DAY
          SELECT u.a, t.b, c FROM t LEFT JOIN u ON t.k = u.k                       | u: a=a
          SELECT upper(a) AS a, s.x, NULL AS n, floor(v / 2) * 3 AS v FROM t       | t:
          SELECT a, b AS a FROM t                                                  | t:
          WITH t AS (SELECT a + 1 AS a FROM u) SELECT a FROM t                     | none
          SELECT a FROM (SELECT * REPLACE (a + 1 AS a) FROM t)                     | none
          SELECT a FROM t AS x (b, a)                                              | none
          SELECT a FROM t UNION ALL SELECT b FROM t                                | none
          SELECT a, count(*) FROM t GROUP BY ROLLUP (a)                            | none
          SELECT range FROM range(3)                                               | none
          SELECT ((                                                                | none
          """)
  void shouldTraceOnlyColumnsThatHoldTheValuesOfATable(String sql, String expected) {
    StructuredQuery query = SqlChartQuery.of(sql).query();

    String traced =
        query == null
            ? "none"
            : query.dimensions().stream()
                .map(
                    d -> " " + d.columnName() + "=" + join("/", d.field(), d.grain(), d.binWidth()))
                .collect(Collectors.joining("", query.table() + ":", ""));
    assertThat(traced).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT t.a, count(*) FROM t JOIN u USING (k) GROUP BY 1          | join or a subquery
          SELECT a, count(*) FROM (FROM t LIMIT 9) GROUP BY 1              | join or a subquery
          SELECT a, count(*) FROM t WHERE v > 1 OR v < 0 GROUP BY 1        | WHERE clause
          SELECT a, count(*) FROM t WHERE v > 1 + w GROUP BY 1             | WHERE clause
          SELECT a, count(*) FROM t WHERE v NOT IN (1, NULL) GROUP BY 1    | WHERE clause
          SELECT a, count(*) FROM t WHERE v > '2.5' GROUP BY 1             | WHERE clause
          SELECT a, count(*) FILTER (WHERE v > 1) FROM t GROUP BY 1        | filtered aggregate
          SELECT a, sum(v) OVER () FROM t                                  | window function
          SELECT a, lower(b) AS b, count(*) FROM t GROUP BY ALL            | computed column
          SELECT a, count(*) FROM t GROUP BY a, b                          | groups by a value
          SELECT date_trunc('month', d) AS d, count(*) FROM t GROUP BY d   | groups by a value
          SELECT a, count(*) FROM t USING SAMPLE 10% GROUP BY 1            | single SELECT
          """)
  void shouldExplainWhyTheRowsOfAMarkAreNotKnown(String sql, String reason) {
    SqlChartQuery analysis = SqlChartQuery.of(sql);

    assertThat(analysis.noRows()).contains(reason);
    assertThat(analysis.noQuery()).isEqualTo(analysis.noRows());
  }

  @Test
  void shouldConvertComparisonsAndKeepTheirTreatmentOfNull() {
    SqlChartQuery analysis =
        SqlChartQuery.of(
            """
            SELECT a AS label, avg(CASE WHEN v > 1 THEN 1 ELSE 0 END) AS share FROM t
            WHERE v BETWEEN -1 AND 2.5 AND b <> 'it''s' AND t.c IN (1, 2) AND d >= DATE '2001-02-03'
            GROUP BY label HAVING count(*) > 5
            """);

    assertThat(analysis.noRows()).isNull();
    assertThat(analysis.noQuery()).contains("cannot express");
    assertThat(analysis.query().filters())
        .map(f -> join(" ", f.field(), f.operator(), f.values(), f.withNull(), f.min(), f.max()))
        .containsExactly(
            "v RANGE [] -1 2.5", "b NOT_IN [it's] true", "c IN [1, 2]", "d RANGE [] 2001-02-03");
  }

  @Test
  void shouldConvertTheRankedQueryOfTheEarlierChartBuilder() {
    String sql =
        """
        SELECT
          origin,
          dayname(date) AS weekday,
          quantile_cont(delay, 0.9) AS p90_delay,
          count(DISTINCT destination) AS distinct_destination
        FROM flights
        JOIN (SELECT origin AS "ranked category", quantile_cont(delay, 0.9) AS "category total" FROM flights GROUP BY 1)
          ON origin IS NOT DISTINCT FROM "ranked category"
        GROUP BY 1, 2
        ORDER BY max("category total") DESC, 1, 2
        """;

    SqlChartQuery analysis = SqlChartQuery.of(sql);

    assertThat(analysis.noQuery()).isNull();
    assertThat(analysis.dimensions()).hasSize(2);
    assertThat(analysis.query().measures())
        .map(m -> join(" ", m.aggregate(), m.field(), m.name()))
        .containsExactly("P90 delay p90_delay", "COUNT_DISTINCT destination distinct_destination");
    assertThat(SqlChartQuery.of(sql.replace("flights GROUP", "other GROUP")).noRows()).isNotNull();
  }

  @Test
  @Timeout(60)
  void shouldTraceRolesAmongManyUsesOfOneCte() {
    String sql =
        "WITH c AS (SELECT %s1 AS y, x FROM t) SELECT %sa.x AS named FROM c a%s"
            .formatted(
                "1 + ".repeat(900),
                "a.x, ".repeat(400),
                IntStream.range(0, 400).mapToObj(i -> ", c b" + i).collect(Collectors.joining()));

    assertThat(SqlChartQuery.of(sql).roles().get("named").others()).hasSize(400);
  }

  private static String join(String separator, Object... parts) {
    return Stream.of(parts)
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(Collectors.joining(separator));
  }
}
