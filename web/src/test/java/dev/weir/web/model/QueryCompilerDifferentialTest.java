package dev.weir.web.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.ResultOptions;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares compiled queries in DuckDB with {@link ReferenceEvaluator}, on random data, queries and
 * calendars.
 */
class QueryCompilerDifferentialTest {
  private static final long SEED = Long.getLong("weir.seed", 42);
  private static final int QUERIES = Integer.getInteger("weir.queries", 15);

  // The clock is set back or forward on the days of the hourly data, and in Sao Paulo at midnight.
  @ParameterizedTest
  @CsvSource({
    "SPARSE, DATE, UTC, 2023-11-01",
    "SPARSE, TIMESTAMPTZ, Asia/Kathmandu, 2023-11-01",
    "WEEKDAYS, DATE, America/Los_Angeles, 2023-01-17",
    "WEEKDAYS, TIMESTAMPTZ, America/Sao_Paulo, 2017-10-02",
    "MONTHLY, DATE, Europe/Vienna, 2022-04-01",
    "HOURLY, TIMESTAMPTZ, America/Los_Angeles, 2026-11-01",
    "HOURLY, TIMESTAMPTZ, Australia/Adelaide, 2026-10-04",
    "HOURLY, TIMESTAMP, Europe/Vienna, 2026-03-29"
  })
  void shouldAgreeWithTheReference(RandomSales.Dates dates, String type, ZoneId zone, LocalDate day)
      throws SQLException {
    Random random = new Random(SEED + (dates + type + zone).hashCode());
    RandomSales sales = new RandomSales(random, dates, type, zone, day);
    try (TestingDuckDb database = new TestingDuckDb()) {
      List<Map<String, Object>> rows = sales.load(database);
      int cells = 0;
      for (int i = 0; i < QUERIES; i++) {
        StructuredQuery query = sales.nextQuery();
        QueryCalendar calendar = sales.nextCalendar();
        ResultOptions options =
            new ResultOptions(false, random.nextBoolean(), random.nextBoolean());
        ReferenceEvaluator reference = new ReferenceEvaluator(query, rows, calendar, options);

        List<List<Object>> result = database.run(query, RandomSales.MODEL, calendar, options);

        assertThat(
                differences(
                    byCell(query, result, reference.marksIncomplete()), reference.evaluate()))
            .as(
                "query %s of seed %s, %s, %s:%n%s",
                i, SEED, calendar, options, JsonMappers.LENIENT.valueToTree(query))
            .isEmpty();
        cells += result.size();
        if (i % 3 == 0) {
          checkMark(database, query, calendar, random);
        }
      }
      assertThat(cells).isGreaterThan(3 * QUERIES);
    }
  }

  /** Checks that the filters of a random mark select exactly its rows. */
  private static void checkMark(
      TestingDuckDb database, StructuredQuery shape, QueryCalendar calendar, Random random) {
    Function<StructuredQuery, List<List<Object>>> run =
        query -> database.run(query, RandomSales.MODEL, calendar, ResultOptions.PLAIN);
    QueryMeasure count = new QueryMeasure(Aggregate.COUNT, null, null, null, null, null, null);
    List<QueryMeasure> measures = List.of(shape.measures().getFirst(), count);
    StructuredQuery query =
        new StructuredQuery(
            null,
            "sales",
            shape.dimensions(),
            measures,
            shape.fieldFilters(),
            null,
            null,
            shape.totals(),
            null);
    List<List<Object>> result = run.apply(query);
    if (result.isEmpty()) {
      return;
    }
    List<Object> row = result.get(random.nextInt(result.size()));
    Marks marks =
        new Marks(
            query,
            calendar.now().getZone(),
            ranking ->
                run.apply(ranking).stream()
                    .map(one -> Objects.toString(one.getFirst(), null))
                    .toList());

    List<QueryFilter> filters = marks.rowFilters(mark(query, row));

    assertThat(run.apply(query.select(List.of(), List.of(count), filters)).getFirst().getFirst())
        .as("%s in %s, %s", row, query, calendar)
        .isEqualTo(row.get(query.dimensions().size() + 1));
  }

  private static Mark mark(StructuredQuery query, List<Object> row) {
    Map<String, Object> values = new HashMap<>();
    List<String> other = new ArrayList<>();
    for (int i = 0; i < query.dimensions().size(); i++) {
      String name = query.dimensions().get(i).columnName();
      if (marker(query, row, i) == 'o') {
        other.add(name);
      } else if (marker(query, row, i) == 'v') {
        values.put(name, row.get(i));
      }
    }
    return new Mark(values, other);
  }

  private static char marker(StructuredQuery query, List<Object> row, int dimension) {
    boolean marked =
        query.totals() != null
            || query.dimensions().stream()
                .anyMatch(one -> one.top() != null && one.top().combinesOther());
    return marked
        ? row.get(query.dimensions().size() + query.measures().size()).toString().charAt(dimension)
        : 'v';
  }

  private static Map<String, List<Object>> byCell(
      StructuredQuery query, List<List<Object>> result, boolean marksIncomplete) {
    int dimensions = query.dimensions().size();
    // The collector also fails if a cell occurs twice.
    return result.stream()
        .collect(
            Collectors.toMap(
                row ->
                    IntStream.range(0, dimensions)
                        .mapToObj(i -> marker(query, row, i) + String.valueOf(row.get(i)))
                        .collect(Collectors.joining("|")),
                row ->
                    Stream.concat(
                            row.subList(dimensions, dimensions + query.measures().size()).stream(),
                            row.reversed().stream().limit(marksIncomplete ? 1 : 0))
                        .toList()));
  }

  private static List<String> differences(
      Map<String, List<Object>> actual, Map<String, List<Object>> expected) {
    return Stream.concat(actual.keySet().stream(), expected.keySet().stream())
        .distinct()
        .sorted()
        .filter(cell -> !agree(actual.get(cell), expected.get(cell)))
        .map(cell -> "%s: %s instead of %s".formatted(cell, actual.get(cell), expected.get(cell)))
        .limit(5)
        .toList();
  }

  private static boolean agree(Object actual, Object expected) {
    if (actual instanceof List<?> first && expected instanceof List<?> second) {
      return IntStream.range(0, second.size()).allMatch(i -> agree(first.get(i), second.get(i)));
    }
    return actual instanceof Double first && expected instanceof Double second
        ? Math.abs(first - second) < 1e-9
        : Objects.equals(actual, expected);
  }
}
