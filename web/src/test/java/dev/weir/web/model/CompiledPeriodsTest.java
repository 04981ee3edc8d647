package dev.weir.web.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.ResultOptions;
import dev.weir.content.query.TableName;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.query.StructuredQuery;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks empty and incomplete periods against values that follow directly from small tables. */
class CompiledPeriodsTest {
  private static final ResultOptions LINE = ResultOptions.forDisplay(ChartType.LINE);
  private static final ResultOptions TABLE = new ResultOptions(false, true, false);
  private static final QuerySource SOURCE = QuerySource.ofTable(new TableName("default", "t"));
  private static final String SUM = "{'aggregate': 'Sum', 'field': 'v'}";
  private static final String LAST = ", 'sort': [{'by': 'd', 'descending': true}], 'limit': 1";

  private TestingDuckDb database;
  private ZoneId zone = ZoneId.of("UTC");
  private LocalDate today = LocalDate.of(2026, 12, 30);

  @BeforeEach
  void open() throws SQLException {
    database = new TestingDuckDb();
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void shouldComputeOverEveryPeriodAndSeries() {
    database.execute(
        """
        CREATE TABLE t AS SELECT make_date(2026, m, 10) AS d, shop, v
        FROM (VALUES (1, 'a', 100), (1, 'b', 10), (2, 'b', 10), (3, 'a', 100), (3, 'b', 10), (6, 'b', 40)) t(m, shop, v)""");
    String byShop = by("Month") + ", {'field': 'shop'}";

    assertThat(column(run(byShop, calculated("RunningTotal"), "", ResultOptions.PLAIN), 2))
        .isEqualTo("100 10 100 20 200 30 200 30 200 30 200 70");
    assertThat(column(run(byShop, calculated("Change"), "", ResultOptions.PLAIN), 2))
        .isEqualTo("null null -100 0 100 0 -100 -10 0 0 0 40");
    assertThat(column(run(by("Month"), calculated("MovingAverage"), "", ResultOptions.PLAIN), 1))
        .isEqualTo("null null 77 40 37 13");
    assertThat(column(run(by("Month"), SUM, "", LINE), 1)).isEqualTo("110 10 110 0 0 40");
    assertThat(column(run(by("Month"), "{'aggregate': 'Average', 'field': 'v'}", "", LINE), 1))
        .isEqualTo("55 10 55 null null 40");
    assertThat(column(run(by("Month"), SUM, "", TABLE), 1)).isEqualTo("110 10 110 40");
    assertThat(column(run(by("Month"), SUM, "", TABLE), 2)).isEqualTo("null null null null");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // first date | last date | step | condition | grain | change of the last period | mark
        "2024-01-01 | 2026-12-28 | 1 day | true | Month | 0 | 2026-12-28",
        "2024-01-01 | 2025-05-06 | 1 day | true | Year | -10 | 2025-05-06",
        "2024-01-01 | 2026-11-30 | 1 day | true | Month | -10 | null",
        "2024-01-01 | 2026-05-29 | 1 day | isodow(d) < 6 | Month | -10 | null",
        "2024-01-01 | 2026-05-29 | 1 day | isodow(d) < 6 | Week | 0 | null",
        "2024-01-01 | 2026-05-27 | 1 day | isodow(d) < 6 | Week | 0 | 2026-05-27",
        "2024-01-01 | 2026-12-01 | 1 month | true | Month | 0 | null",
        "2024-01-01 | 2026-12-01 | 1 month | true | Year | 0 | null",
        "2024-01-01 | 2026-05-01 | 1 month | true | Year | 0 | 2026-05-31",
        "2026-01-20 | 2026-03-05 | 11 days | true | Month | -10 | null",
        "2026-01-01 | 2026-03-05 11:00 | 1 hour | true | Day | 0 | 2026-03-05"
      })
  void shouldCompareAnIncompletePeriodWithAnEqualPart(
      String first,
      String last,
      String step,
      String condition,
      String grain,
      String change,
      String mark) {
    createSeries(first, last, step, condition);

    List<List<Object>> result = run(by(grain), calculated("Change"), LAST, TABLE);

    assertThat(column(result, 1) + " " + column(result, 2)).isEqualTo(change + " " + mark);
  }

  @Test
  void shouldIgnoreAFutureRowAfterTheDateRange() {
    createSeries("2026-01-01", "2026-12-06", "1 day", "true");
    database.execute("INSERT INTO t VALUES ('2062-01-01', 10)");
    String december =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-12-01', 'max': '2026-12-31'}]";

    assertThat(run("", calculated("Change"), december, TABLE)).hasToString("[[0.0, 2026-12-06]]");
    assertThat(column(run(by("Month"), calculated("Change"), december, TABLE), 1)).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Today is 6 November. Future dates | type | previous value and mark from October on
        "'2026-11-20' | DATE | 300 60 | null 2026-11-06",
        "'2026-11-20' | TIMESTAMPTZ | 300 60 | null 2026-11-06",
        "'2026-12-31' | TIMESTAMP_NS | 300 60 60 | null 2026-11-06 null",
        "'2026-11-30', '2027-01-31' | DATE | 300 60 70 0 | null 2026-11-06 null null"
      },
      quoteCharacter = '"')
  void shouldMarkTheCurrentPeriodDespiteFutureRows(
      String dates, String type, String previous, String marks) {
    today = LocalDate.of(2026, 11, 6);
    zone = ZoneId.of("America/Los_Angeles");
    createSeries("2026-01-01", "2026-11-06", "1 day", "true");
    database.execute("INSERT INTO t SELECT unnest([%s])::DATE, 10".formatted(dates));
    database.execute("SET TimeZone = '%s'; ALTER TABLE t ALTER d TYPE %s".formatted(zone, type));
    String range =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '%s', 'max': '%s'}]";
    String autumn = range.formatted("2026-10-01", "2027-12-31");

    List<List<Object>> result = run(by("Month"), calculated("PreviousPeriod"), autumn, TABLE);

    assertThat(column(result, 1)).isEqualTo(previous);
    assertThat(column(result, 2)).isEqualTo(marks);
    assertThat(column(run(by("Month"), SUM, autumn, LINE), 2)).isEqualTo(marks);
    assertThat(
            run(
                "",
                calculated("PreviousPeriod"),
                range.formatted("2026-11-01", "2026-11-30"),
                TABLE))
        .hasToString("[[60.0, 2026-11-06]]");
  }

  @ParameterizedTest
  @CsvSource({"2026-12-10, 2026-12-24, 100", "2026-12-16, 2026-12-18, 160"})
  void shouldIgnoreOneFutureRowIfTheDataEndsBeforeToday(String end, String future, String earlier) {
    today = LocalDate.of(2026, 12, 17);
    createSeries("2026-10-01", end, "1 day", "true");
    database.execute("CREATE OR REPLACE TABLE t AS SELECT t.* REPLACE (2 AS v) FROM t, range(5)");
    database.execute("INSERT INTO t VALUES ('%s', 2)".formatted(future));
    String december = ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-12-01'}]";

    List<List<Object>> result = run(by("Month"), calculated("PreviousPeriod"), december, TABLE);

    assertThat(column(result, 1) + " " + column(result, 2)).isEqualTo(earlier + " " + end);
  }

  @Test
  void shouldCompareABudgetInFullAndTheActualsBesideItInPart() {
    today = LocalDate.of(2026, 11, 6);
    createSeries("2026-01-01", "2026-12-10", "1 day", "true");
    database.execute(
        "CREATE OR REPLACE TABLE t AS SELECT *, 'budget' AS kind FROM t UNION ALL SELECT *, 'actual' FROM t WHERE d <= '2026-11-06'");
    String of =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-11-01'}, {'field': 'kind', 'operator': 'In', 'values': ['%s']}]";

    List<List<Object>> budget =
        run(by("Month"), calculated("Change"), of.formatted("budget"), TABLE);
    List<List<Object>> actual =
        run(by("Month"), calculated("Change"), of.formatted("actual"), TABLE);

    assertThat(column(budget, 1) + " " + column(budget, 2))
        .isEqualTo("-10 0 2026-11-30 2026-12-10");
    assertThat(column(actual, 1) + " " + column(actual, 2)).isEqualTo("0 2026-11-06");
  }

  @ParameterizedTest
  @CsvSource({"DATE", "TIMESTAMPTZ"})
  void shouldMarkACurrentPeriodThatHasOnlyFutureRows(String type) {
    today = LocalDate.of(2027, 1, 1);
    zone = ZoneId.of("America/Los_Angeles");
    createSeries("2026-01-01", "2026-12-31", "1 day", "true");
    database.execute("INSERT INTO t VALUES ('2027-01-20', 10)");
    database.execute("SET TimeZone = '%s'; ALTER TABLE t ALTER d TYPE %s".formatted(zone, type));
    String change = calculated("PercentChange");
    String range =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '%s', 'max': '2027-01-31'}]";

    assertThat(run(by("Month"), change, LAST, TABLE).getFirst()).endsWith(0.0, "2027-01-01");
    assertThat(run("", change, range.formatted("2027-01-01"), TABLE))
        .hasToString("[[0.0, 2027-01-01]]");
    assertThat(column(run("", change, range.formatted("2027-01-10"), TABLE), 1)).isEqualTo("null");
  }

  @Test
  void shouldEndAnOpenComparedRangeToday() {
    today = LocalDate.of(2026, 11, 6);
    createSeries("2026-01-01", "2026-12-10", "1 day", "true");
    String open = ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-11-01'}]";

    assertThat(run("", SUM + ", " + calculated("Change"), open, TABLE))
        .hasToString("[[60.0, 0.0, 2026-11-06]]");
    assertThat(run("", SUM, open, TABLE)).hasToString("[[400.0]]");
    assertThat(
            QueryCompiler.compile(
                    query("", calculated("Change"), open), SOURCE, QueryCalendar.iso(today))
                .comparedRanges())
        .singleElement()
        .extracting("first", "last", "earlierFirst", "earlierLast")
        .containsExactly("2026-11-01", "2026-11-06", "2026-10-26", "2026-10-31");
  }

  @Test
  void shouldCompareARangeWithTheRangeBefore() {
    createSeries("2024-01-01", "2026-12-28", "1 day", "true");
    String measures = SUM + ", " + calculated("PreviousPeriod");
    String range =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '%s', 'max': '%s'}]";

    assertThat(run("", measures, range.formatted("today-29d", "today"), TABLE))
        .hasToString("[[280.0, 280.0, 2026-12-28]]");
    assertThat(run("", measures, range.formatted("2026-03-01", "2026-03-31"), TABLE))
        .hasToString("[[310.0, 280.0, null]]");
    assertThat(run("", measures, "", TABLE)).hasToString("[[10930.0, null]]");
  }

  @Test
  void shouldMoveAFilterOnAYearColumnOnlyIfItHoldsTheYear() {
    createSeries("2024-01-01", "2026-12-28", "1 day", "true");
    database.execute(
        "CREATE OR REPLACE TABLE t AS SELECT *, year(d) AS y, 1990 + day(d) AS born FROM t");
    String filter = ", 'filters': [{'field': '%s', 'operator': 'In', 'values': ['%s']}]";
    String previous = calculated("PreviousPeriod");

    assertThat(column(run(by("Year"), previous, filter.formatted("y", 2025), TABLE), 1))
        .isEqualTo("3660");
    assertThat(column(run(by("Quarter"), previous, filter.formatted("y", 2025), TABLE), 1))
        .isEqualTo("920 900 910 920");
    assertThat(column(run(by("Year"), previous, filter.formatted("born", 2021), TABLE), 1))
        .isEqualTo("null 70 60");
    assertThat(run("{'field': 'y'}, " + by("Quarter"), calculated("RunningTotal"), "", TABLE))
        .hasSize(12);
  }

  @Test
  void shouldMarkAComparisonOfEqualPartsInAFile() {
    createSeries("2026-01-01", "2026-05-06", "1 day", "true");

    assertThat(column(run(by("Month"), calculated("Change"), "", ResultOptions.FILE), 2))
        .isEqualTo("null null null null 2026-05-06");
    assertThat(run(by("Month"), SUM, "", ResultOptions.FILE).getFirst()).hasSize(2);
  }

  @Test
  void shouldKeepTheRepeatedHourAndMidnightApart() {
    zone = ZoneId.of("America/Havana");
    database.execute(
        "CREATE TABLE t AS SELECT d::TIMESTAMPTZ AS d, v FROM (VALUES ('2026-10-31 23:30-04', 1), ('2026-11-01 00:30-04', 10), ('2026-11-01 00:30-05', 100)) t(d, v)");
    String november = ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-11-01'}]";

    assertThat(column(run(by("Hour"), SUM, "", LINE), 1)).isEqualTo("1 10 100");
    assertThat(column(run(by("Day"), SUM, "", LINE), 1)).isEqualTo("1 110");
    assertThat(run("", SUM, november, LINE)).hasToString("[[110.0]]");
  }

  @Test
  void shouldThinOrRefuseAGridThatIsTooLarge() {
    database.execute(
        "CREATE TABLE t AS SELECT d::TIMESTAMP AS d, 1 AS v FROM (VALUES ('1900-01-01'), ('2026-01-01'), ('infinity')) t(d)");

    assertThat(column(run(by("Hour"), SUM, "", LINE), 1)).isEqualTo("1 0 0 1 1");
    assertThat(column(run(by("Hour"), calculated("RunningTotal"), "", LINE), 1))
        .isEqualTo("1 1 1 2 3");
    assertThat(column(run(by("Hour"), calculated("PreviousPeriod"), "", LINE), 1))
        .startsWith("null 1 0 0 0");
    assertThatThrownBy(() -> run(by("Hour"), calculated("MovingAverage"), "", LINE))
        .rootCause()
        .hasMessageContaining(QueryCompiler.GRID_TOO_LARGE);

    // The whole grid would have ten billion cells.
    database.execute(
        "CREATE OR REPLACE TABLE t AS SELECT DATE '1800-01-01' + i::INT AS d, i AS shop, 1 AS v FROM range(100000) t(i)");
    String byShop = by("Day") + ", {'field': 'shop'}";
    assertThat(run(byShop, calculated("RunningTotal"), LAST, TABLE)).hasSize(1);
    assertThatThrownBy(() -> run(byShop, calculated("RunningTotal"), "", LINE))
        .rootCause()
        .hasMessageContaining(QueryCompiler.GRID_TOO_LARGE);
  }

  @ParameterizedTest
  @CsvSource({"DATE", "TIMESTAMP_NS", "TIMESTAMPTZ"})
  void shouldFillOnlyThePeriodsThatFiltersAllow(String type) {
    zone = ZoneId.of("Asia/Kolkata");
    database.execute(
        "CREATE TABLE t AS SELECT d::%s AS d, 1 AS v FROM (VALUES ('2026-02-20'), ('2026-03-09'), ('2026-04-10')) t(d)"
            .formatted(type));
    String mondaysOfMarch =
        """
        , 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2026-03-01', 'max': '2026-03-31'},
                      {'field': 'd', 'grain': 'Weekday', 'operator': 'In', 'values': ['Monday']}]""";

    assertThat(column(run(by("Day"), SUM, mondaysOfMarch, LINE), 1)).isEqualTo("0 1 0 0 0");
  }

  @Test
  void shouldNameTheFirstDayOfTheDataInAComparedPeriod() {
    createSeries("2024-12-01", "2026-03-31", "1 day", "true");
    String previous = calculated("PreviousPeriod");
    String year =
        ", 'filters': [{'field': 'd', 'operator': 'DateRange', 'min': '2025-01-01', 'max': '2025-12-31'}]";

    assertThat(column(run(by("Year"), previous, "", LINE), 3)).isEqualTo("null 2024-12-01 null");
    assertThat(column(run("", previous, year, LINE), 2)).isEqualTo("2024-12-01");
    assertThat(column(run(by("Month"), previous, "", LINE), 3)).doesNotContain("2024");
  }

  private void createSeries(String first, String last, String step, String condition) {
    database.execute(
        "CREATE TABLE t AS SELECT d, 10 AS v FROM generate_series(TIMESTAMP '%s', TIMESTAMP '%s', INTERVAL '%s') t(d) WHERE %s"
            .formatted(first, last, step, condition));
  }

  private static String by(String grain) {
    return "{'field': 'd', 'grain': '" + grain + "'}";
  }

  private static String calculated(String calculation) {
    return "{'aggregate': 'Sum', 'field': 'v', 'name': 'm', 'calculation': '" + calculation + "'}";
  }

  private List<List<Object>> run(
      String dimensions, String measures, String more, ResultOptions options) {
    return database.run(
        query(dimensions, measures, more),
        SOURCE,
        QueryCalendar.iso(today.atStartOfDay(zone)),
        options);
  }

  private static StructuredQuery query(String dimensions, String measures, String more) {
    String json =
        "{'table': 't', 'dimensions': [%s], 'measures': [%s]%s}"
            .formatted(dimensions, measures, more);
    return TestingDuckDb.parse(json, StructuredQuery.class);
  }

  /** Returns the cells of a column, with numbers rounded. */
  private static String column(List<List<Object>> rows, int index) {
    return rows.stream()
        .map(
            row ->
                row.get(index) instanceof Double number
                    ? String.valueOf(Math.round(number))
                    : String.valueOf(row.get(index)))
        .collect(Collectors.joining(" "));
  }
}
