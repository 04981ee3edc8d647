package dev.weir.engine.analyzer.rollup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.dialect.query.PostgresRewriter;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares rewritten statements with their originals in DuckDB, bit for bit. */
class RollupMatcherTest {
  private static TestingRollupDatabase database;

  @BeforeAll
  static void open() throws SQLException {
    database = new TestingRollupDatabase();
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @AfterEach
  void resetZone() {
    database.useZone("UTC");
  }

  static Stream<String> served() {
    return lines("served.sql");
  }

  static Stream<String> refused() {
    return lines("refused.sql");
  }

  private static Stream<String> lines(String resource) {
    return BundledResources.text(RollupMatcherTest.class, resource)
        .lines()
        .filter(line -> !line.startsWith("--"));
  }

  @ParameterizedTest
  @MethodSource("served")
  void shouldReturnTheSameResult(String sql) {
    assertThat(database.verify(sql).readsTables())
        .as(sql)
        .isEqualTo(sql.endsWith("-- reads tables"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void shouldRefuseWithAReason(String sql) {
    RollupPlan plan = database.match(sql);

    assertThat(plan.matches()).as(sql).isEmpty();
    assertThat(plan.reasons().toString()).as(sql).contains(sql.substring(sql.indexOf("-- ") + 3));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT region, count(*), sum(qty), sum(big), avg(qty), avg(price) FROM sales WHERE region > 'r0' GROUP BY 1 ORDER BY 1 DESC",
        "SELECT date_trunc('month', ts), sum(price * qty) / count(*), sum(qty - shop) FROM sales WHERE ts >= '2024-03-02' GROUP BY 1",
        "SELECT extract(month FROM ts), qty / 2, count(DISTINCT shop) FROM sales WHERE region LIKE 'r%' GROUP BY 1, qty / 2",
        "SELECT region, count(*) FROM sales WHERE qty > shop AND ts < date_trunc('day', TIMESTAMP '2024-03-05') GROUP BY 1 HAVING sum(qty) > max(shop)",
        "SELECT count(*) FROM sales WHERE coalesce(region, 'none') IN ('r1', 'none') AND shop IN (SELECT k FROM (VALUES (1), (2)) v(k))",
        "SELECT city, count(*) FROM sales LEFT JOIN shops s ON shop = s.id GROUP BY 1",
        "SELECT city, count(*) FROM sales, shops s WHERE shop = s.id GROUP BY 1",
        "SELECT ts::date, percentile_cont(0.3) WITHIN GROUP (ORDER BY price), round(avg(qty), 2) FROM sales GROUP BY 1"
      })
  void shouldServeThePostgresDialect(String sql) {
    assertThat(database.verify(new PostgresRewriter(database).rewriteQuery(sql)).readsTables())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      UTC              | ts >= '2024-03-05' AND DATE '2024-03-12' > ts            | day
      UTC              | ts BETWEEN '2024-03-05' AND '2024-03-06 23:59:59.999999' | day
      UTC              | ts < current_date - INTERVAL 7 DAY                       | day
      UTC              | tz >= TIMESTAMPTZ '2024-03-05 00:00:00+02'               | hour
      UTC              | pg_op_widen(ts) < pg_op_widen(current_date - 7)          | day
      UTC              | ts <= '2024-03-05'                                       |
      UTC              | ts > DATE '2024-03-05'                                   |
      UTC              | ts < now()                                               |
      America/New_York | tz >= DATE '2024-03-10' AND tz < '2024-03-11'            | day
      Asia/Kolkata     | tz >= '2024-03-04T18:30:00Z'                             | day
      Asia/Kolkata     | tz >= '2024-03-05T00:00:00Z'                             |
      Asia/Kolkata     | ts >= TIMESTAMPTZ '2024-03-05 00:00:00+00'               |
      America/Havana   | tz >= DATE '2024-03-10'                                  |
      """)
  void shouldTruncateTheKeyOnlyForAlignedRanges(String zone, String range, @Nullable String grain) {
    database.useZone(zone);
    String sql = "SELECT count(*) FROM sales WHERE " + range;

    database.verify(sql);

    assertThat(shapeOf(sql).keys())
        .singleElement()
        .asString()
        .startsWith(grain == null ? "t0." : "\"date_trunc\"('" + grain);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Asia/Kolkata | SELECT count(*) FROM sales WHERE ts BETWEEN '2024-03-05' AND TIMESTAMPTZ '2024-03-06 23:59:59.999999'
          Asia/Kolkata | SELECT count(*) FROM sales WHERE tz >= TIMESTAMP '2024-03-05' AND tz <= '2024-03-06 23:59:59.999999'
          Asia/Kathmandu | SELECT hour(tz), tz::DATE, count(*) FROM sales WHERE tz >= '2024-03-05' GROUP BY ALL
          America/Havana | SELECT date_trunc('day', tz), count(*) FROM sales WHERE tz < '2024-03-13' GROUP BY 1
          America/New_York | SELECT count(*) FROM sales WHERE ts::TIMESTAMPTZ >= '2024-03-10 03:00'
          America/New_York | SELECT count(*) FROM sales WHERE tz::DATE = '2024-03-10'
          Asia/Almaty | SELECT count(*) FROM sales WHERE tz >= '2024-03-01'
          Etc/GMT+5 | SELECT count(*) FROM sales WHERE tz >= '2024-03-05T05:00:00Z'
          Asia/Tokyo | SELECT (tz AT TIME ZONE 'UTC')::DATE, count(*) FROM sales GROUP BY 1
          """)
  void shouldReturnTheSameResultInATimeZone(String zone, String sql) {
    database.useZone(zone);

    assertThat(database.verify(sql).readsTables()).isFalse();
  }

  /** If this fails, DuckDB has one way to divide, and rollups can reproduce every average. */
  @Test
  void shouldRoundAveragesByPlanEvenWithoutRollups() {
    String sql = "SELECT avg(price), avg(big) FROM sales GROUP BY day, shop %s ORDER BY day, shop";
    List<String> together = database.query(sql.formatted("HAVING sum(price) IS NOT NULL"));
    List<String> alone = database.query(sql.formatted("").replace(", avg(big)", ""));

    assertThat(together.stream().map(row -> row.substring(0, row.indexOf('|'))).toList())
        .hasSameSizeAs(alone)
        .startsWith(alone.getFirst())
        .isNotEqualTo(alone);
  }

  @Test
  void shouldFailToBuildWhereAModelHasARepeatedKey() {
    RollupShape shape =
        shapeOf(
            """
        SELECT count(*) FROM sales LEFT JOIN (
          SELECT item AS k FROM items
          QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY item) = 1 THEN '1' ELSE 'is not unique' END AS INTEGER) = 1
        ) ON item = k""");

    assertThatThrownBy(() -> database.build(shape))
        .hasMessageContaining("Could not convert string 'repeated key'");
  }

  @Test
  void shouldLeaveParametersOutOfTheShape() {
    String sql =
        "SELECT sum(qty) + ?, count(*) FILTER (shop = ?) FROM sales WHERE region = ? AND ts >= ? LIMIT ?";
    Object[] values = {1, 2, "r1", LocalDate.of(2024, 3, 5), 5};

    database.verify(sql, values);

    assertThat(database.match(sql, values).matches().getFirst().describeKeys())
        .isEqualTo("shop, Region, date_trunc(ts)");
  }

  @Test
  void shouldApplyTheFiltersOfADashboard() {
    String sql =
        "SELECT region, sum(qty) FROM sales LEFT JOIN shops s ON shop = s.id %s GROUP BY 1";
    TableFilter time =
        new TableFilter("sales", "ts", TableFilter.Operator.GE, List.of("2024-03-05"));
    TableFilter city = new TableFilter("shops", "city", TableFilter.Operator.EQ, List.of("c1"));

    RollupPlan plan =
        database.matchFiltered(
            sql.formatted(""), List.of(time, city.withReach(FilterReach.of("city"))));

    database.verifyPlan(
        plan, RollupMatch::shape, sql.formatted("WHERE ts >= '2024-03-05' AND city = 'c1'"));
    assertThat(plan.matches().getFirst().describeKeys()).isEqualTo("Region, date_trunc(ts), city");
    assertThat(database.matchFiltered(sql.formatted(""), List.of(city)).reasons())
        .containsExactly("a dashboard filter applies within an outer join");
  }

  @Test
  void shouldServeNarrowerQueriesFromAMergedShape() {
    RollupShape days = shapeOf("SELECT ts::DATE, sum(qty) FROM sales GROUP BY 1");
    RollupShape merged =
        days.merge(shapeOf("SELECT max(price) FROM sales s WHERE s.region = 'r1'")).orElseThrow();
    String sql =
        "SELECT date_trunc('month', ts), upper(region), avg(qty), max(price) FROM sales WHERE ts < '2024-03-09' GROUP BY ALL";

    database.verifyPlan(database.match(sql), _ -> merged, sql);

    assertThat(database.query(days.regroupSql(merged, database.build(merged).relation())))
        .containsExactlyInAnyOrderElementsOf(database.query(days.partialsSql(List.of("sales"))));
    assertThat(days.merge(shapeOf("SELECT count(*) FROM shops"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "date_trunc('week', ts) | date_trunc('month', ts)",
        "ts::DATE | hour(ts)",
        "odd | odd::VARCHAR",
        "upper(region) | region"
      })
  void shouldNotDeriveAKeyFromALossyKey(String stored, String wanted) {
    String sql = "SELECT count(*) FROM sales GROUP BY ";

    assertThat(database.match(sql + wanted).matches().getFirst().isServedBy(shapeOf(sql + stored)))
        .isFalse();
  }

  private static RollupShape shapeOf(String sql) {
    return database.match(sql).matches().getFirst().shape();
  }
}
