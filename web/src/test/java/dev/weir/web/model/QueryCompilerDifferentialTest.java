package dev.weir.web.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QueryFilters;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QueryTotals;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.query.TopValues;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Compares compiled queries in DuckDB with {@link ReferenceEvaluator}, on random data and queries.
 */
class QueryCompilerDifferentialTest {
  private static final long SEED = Long.getLong("weir.seed", 42);
  private static final int QUERIES = Integer.getInteger("weir.queries", 120);
  private static final LocalDate START = LocalDate.of(2023, 11, 1);
  private static final String MODEL =
      """
      {"table": "orders",
       "joins": [{"name": "customer", "table": "customers", "keys": [{"field": "customer_id", "column": "id"}]}],
       "columns": [{"name": "net", "expression": "amount - customer.rebate"}],
       "measures": [
         {"name": "revenue", "aggregate": "Sum", "field": "net"},
         {"name": "paid", "aggregate": "Count", "filters": [{"field": "status", "operator": "In", "values": ["paid"]}]},
         {"name": "paying_states", "aggregate": "CountDistinct", "field": "customer.state",
          "filters": [{"field": "status", "operator": "In", "values": ["paid"]}]},
         {"name": "order_value", "ratio": {"numerator": "revenue", "denominator": "paid"}}]}
      """;

  private final Random random = new Random(SEED);
  private final List<Map<String, Object>> rows = new ArrayList<>();
  private Connection database;
  private QuerySource source;

  @BeforeEach
  void createTables() throws SQLException, IOException {
    source =
        QuerySource.ofModel(
            "sales", JsonMappers.STRICT.readValue(MODEL, ModelSpec.class), List.of());
    database = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
    execute("SET threads = 1; CREATE SCHEMA \"default\"; USE \"default\"");
    execute("CREATE TABLE customers (id INTEGER, state VARCHAR, rebate INTEGER)");
    execute(
        "CREATE TABLE orders (customer_id INTEGER, status VARCHAR, amount DECIMAL(9, 0), ordered DATE)");
    List<String> states = Arrays.asList("TX", "CA", "Other", null, "O'Hio", "TX", "NY", "CA");
    for (int id = 0; id < states.size(); id++) {
      execute("INSERT INTO customers VALUES (%s, %s, %1$s)".formatted(id, literal(states.get(id))));
    }
    List<String> inserts = new ArrayList<>();
    for (int i = 0; i < 150; i++) {
      // Two customers do not exist, and every third month has no orders.
      int customer = random.nextInt(states.size() + 2);
      boolean known = customer < states.size();
      Double amount = random.nextInt(12) == 0 ? null : (double) random.nextInt(-20, 80);
      Map<String, Object> row = new HashMap<>();
      row.put("status", pick("paid", "paid", "open", "void", null));
      row.put("amount", amount);
      row.put(
          "ordered",
          random.nextInt(15) == 0
              ? null
              : START.plusMonths(pick(0, 1, 3, 4, 6, 7)).plusDays(random.nextInt(30)));
      row.put("customer.state", known ? states.get(customer) : null);
      row.put("net", known && amount != null ? (Object) (amount - customer) : null);
      rows.add(row);
      inserts.add(
          "(%s, %s, %s, %s)"
              .formatted(
                  customer, literal(row.get("status")), amount, literal(row.get("ordered"))));
    }
    execute("INSERT INTO orders VALUES " + String.join(", ", inserts));
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void shouldAgreeWithTheReference() throws SQLException {
    int cells = 0;
    for (int i = 0; i < QUERIES; i++) {
      StructuredQuery query = randomQuery();
      String sql = QueryCompiler.compile(query, source, QueryCalendar.iso(START)).sql();
      Map<String, List<Double>> expected = new ReferenceEvaluator(query, rows).evaluate();

      Map<String, List<Double>> actual = byCell(query, run(sql));

      assertThat(actual)
          .as("query %s of seed %s:%n%s", i, SEED, sql)
          .usingRecursiveComparison()
          .withEqualsForType(
              (a, b) -> a == null || b == null ? Objects.equals(a, b) : Math.abs(a - b) < 1e-9,
              Double.class)
          .isEqualTo(expected);
      cells += expected.size();
    }
    assertThat(cells).isGreaterThan(5 * QUERIES);
  }

  @Test
  void shouldSelectExactlyTheRowsOfEachMark() throws SQLException {
    QueryMeasure count = new QueryMeasure(Aggregate.COUNT, null, null, null, null, null, null);
    for (int i = 0; i < QUERIES / 2; i++) {
      StructuredQuery shape = randomQuery();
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
      List<List<Object>> result = run(query);
      if (result.isEmpty()) {
        continue;
      }
      List<Object> row = result.get(random.nextInt(result.size()));
      Marks marks =
          new Marks(
              query,
              ranking ->
                  run(ranking).stream()
                      .map(one -> Objects.toString(one.getFirst(), null))
                      .toList());

      List<QueryFilter> filters = marks.rowFilters(mark(query, row));

      assertThat(run(query.select(List.of(), List.of(count), filters)).getFirst().getFirst())
          .as("%s in %s", row, query)
          .isEqualTo(row.get(query.dimensions().size() + 1));
    }
  }

  @Test
  void shouldSortNestedGroupsBeforeOtherAndTotals() throws IOException {
    execute("DELETE FROM orders");
    execute(
        "INSERT INTO orders VALUES (0, 'a', 1, '2024-01-05'), (0, 'b', 1, '2024-01-01'), (1, 'a', 9, '2024-01-01'), (6, 'a', 0, '2024-01-01')");
    String query =
        """
        {"model": "sales", "totals": {}, "measures": [{"aggregate": "Sum", "field": "amount"}],
         "dimensions": [{"field": "customer.state", "top": {"count": 2}}, {"field": "ordered", "grain": "Weekday"}]}""";
    String byTotal =
        """
        {"model": "sales", "measures": [{"aggregate": "Count"}], "dimensions": [{"field": "customer.state"}, {"field": "status"}],
         "sort": [{"by": "customer.state", "total": "count", "descending": true}], "limit": 3}""";

    assertThat(run(parse(query)))
        .map(String::valueOf)
        .containsExactly(
            "[CA, Monday, 9.0, vv]",
            "[CA, null, 9.0, vt]",
            "[TX, Monday, 1.0, vv]",
            "[TX, Friday, 1.0, vv]",
            "[TX, null, 2.0, vt]",
            "[null, Monday, 0.0, ov]",
            "[null, null, 0.0, ot]",
            "[null, null, 11.0, tt]");
    assertThat(run(parse(byTotal))).hasToString("[[TX, a, 1.0], [TX, b, 1.0], [CA, a, 1.0]]");
  }

  @Test
  void shouldNotRoundFilterValuesOrBins() throws IOException {
    execute("DELETE FROM orders; ALTER TABLE orders ADD COLUMN rate DOUBLE");
    execute("ALTER TABLE orders ALTER amount TYPE INTEGER");
    execute("INSERT INTO orders (amount, rate) VALUES (3, 0.3)");
    String bins =
        """
        {"model": "sales", "dimensions": [{"field": "rate", "binWidth": 0.1}], "filters": [{"field": "amount", "operator": "%s", "values": ["2.5"]}]}""";

    assertThat(run(parse(bins.formatted("In")))).isEmpty();
    assertThat(run(parse(bins.formatted("GreaterThan")))).hasToString("[[0.3]]");
  }

  @Test
  void shouldAccumulateManyGroupsWithoutReadingEarlierRowsAgain() throws IOException {
    // Joining each row with all later groups would produce 20 billion rows.
    execute(
        "DELETE FROM orders; INSERT INTO orders SELECT i % 8, if(i % 4 = 0, 'paid', 'open'), i,"
            + " DATE '2000-01-01' FROM range(1, 200001) t(i)");
    String query =
        """
        {"model": "sales", "dimensions": [{"field": "amount"}], "sort": [{"by": "amount", "descending": true}], "limit": 1,
         "measures": [{"aggregate": "Average", "field": "amount", "calculation": "RunningTotal"},
                      {"aggregate": "Min", "field": "amount", "calculation": "RunningTotal"},
                      {"aggregate": "CountDistinct", "field": "amount", "calculation": "RunningTotal"},
                      {"measure": "paying_states", "calculation": "RunningTotal"},
                      {"measure": "order_value", "calculation": "RunningTotal"}]}""";

    assertThat(run(parse(query)))
        .hasToString("[[200000.0, 100000.5, 1.0, 200000.0, 2.0, 399988.0]]");
  }

  private static StructuredQuery parse(String json) throws IOException {
    return JsonMappers.STRICT.readValue(json, StructuredQuery.class);
  }

  private StructuredQuery randomQuery() {
    List<QueryDimension> all =
        new ArrayList<>(
            List.of(
                new QueryDimension("status", null, null, null, randomTop()),
                new QueryDimension("customer.state", null, null, null, randomTop()),
                new QueryDimension("amount", null, null, 25.0, randomTop()),
                new QueryDimension(
                    "ordered", null, pick(Grain.WEEK, Grain.MONTH, Grain.QUARTER), null, null)));
    Collections.shuffle(all, random);
    List<QueryDimension> dimensions = all.subList(0, pick(0, 1, 1, 2, 2, 2, 3));
    List<String> names = dimensions.stream().map(QueryDimension::columnName).toList();
    QueryTotals totals =
        !names.isEmpty() && random.nextInt(3) == 0
            ? new QueryTotals(some(names), random.nextBoolean())
            : null;
    List<Calculation> calculations =
        Arrays.stream(Calculation.values())
            .filter(one -> one != Calculation.MOVING_AVERAGE)
            .filter(one -> !one.comparesPeriods() || names.contains("ordered"))
            .filter(one -> one != Calculation.RUNNING_TOTAL || (totals == null && !names.isEmpty()))
            .toList();
    // The first measure ranks and filters groups, so it must be exact.
    List<QueryMeasure> measures =
        new ArrayList<>(
            List.of(
                new QueryMeasure(
                    pick(Aggregate.SUM, Aggregate.COUNT, Aggregate.MAX),
                    "net",
                    null,
                    "first",
                    null,
                    null,
                    null)));
    some(calculations)
        .forEach(
            calculation -> measures.add(randomMeasure("m" + measures.size(), calculation, names)));
    measures.add(randomMeasure("last", null, names));
    return new StructuredQuery(
        null,
        "sales",
        dimensions,
        measures,
        randomFilters(!names.isEmpty()),
        null,
        null,
        totals,
        null);
  }

  private TopValues randomTop() {
    return random.nextInt(3) == 0
        ? new TopValues(random.nextInt(1, 4), null, random.nextBoolean(), random.nextInt(3) > 0)
        : null;
  }

  private QueryMeasure randomMeasure(
      String name, Calculation calculation, List<String> dimensions) {
    Aggregate aggregate = random.nextInt(5) == 0 ? null : pick(Aggregate.values());
    String field = aggregate == Aggregate.COUNT_DISTINCT ? "customer.state" : pick("amount", "net");
    return new QueryMeasure(
        aggregate,
        aggregate == null ? null : field,
        aggregate == null ? "order_value" : null,
        name,
        calculation,
        calculation == Calculation.SHARE ? some(dimensions) : null,
        calculation != null && calculation.comparesPeriods() ? pick(1, 1, 2) : null);
  }

  private List<QueryFilter> randomFilters(boolean grouped) {
    Stream<QueryFilter> filters =
        Stream.of(
            QueryFilters.list(
                "customer.state",
                pick(FilterOperator.IN, FilterOperator.NOT_IN),
                List.of("TX", "O'Hio", "') OR true --"),
                random.nextBoolean()),
            QueryFilters.list("status", FilterOperator.CONTAINS, List.of("D"), false),
            QueryFilters.of(
                "net",
                pick(
                    FilterOperator.IS_NOT_NULL,
                    FilterOperator.IS_NOT_NULL,
                    FilterOperator.IS_NULL)),
            QueryFilters.range("amount", FilterOperator.RANGE, "-4.5", "60.5"),
            QueryFilters.range("ordered", FilterOperator.DATE_RANGE, "2023-12-10", "2024-05-31"),
            new QueryFilter(
                null,
                "first",
                null,
                null,
                FilterOperator.GREATER_THAN,
                List.of("2.5"),
                null,
                null,
                null,
                null));
    return filters
        .filter(filter -> random.nextInt(4) == 0 && (grouped || filter.field() != null))
        .toList();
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
    return row.size() > query.dimensions().size() + query.measures().size()
        ? row.getLast().toString().charAt(dimension)
        : 'v';
  }

  private static Map<String, List<Double>> byCell(
      StructuredQuery query, List<List<Object>> result) {
    int dimensions = query.dimensions().size();
    // The collector also fails if a cell occurs twice.
    return new TreeMap<>(
        result.stream()
            .collect(
                Collectors.toMap(
                    row ->
                        IntStream.range(0, dimensions)
                            .mapToObj(i -> marker(query, row, i) + String.valueOf(row.get(i)))
                            .collect(Collectors.joining("|")),
                    row ->
                        row.subList(dimensions, dimensions + query.measures().size()).stream()
                            .map(Double.class::cast)
                            .toList())));
  }

  private List<List<Object>> run(StructuredQuery query) {
    return run(QueryCompiler.compile(query, source, QueryCalendar.iso(START)).sql());
  }

  /** Returns numbers as doubles, and dates and all other values as strings. */
  private List<List<Object>> run(String sql) {
    try (Statement statement = database.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<List<Object>> all = new ArrayList<>();
      while (result.next()) {
        List<Object> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          row.add(
              switch (value) {
                case null -> null;
                case Number number -> number.doubleValue();
                case String text -> text;
                default -> result.getString(i).substring(0, "2024-01-01".length());
              });
        }
        all.add(row);
      }
      return all;
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  private void execute(String sql) {
    try (Statement statement = database.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  private static String literal(Object value) {
    return value == null ? "NULL" : SqlText.string(value.toString());
  }

  private <T> List<T> some(List<T> choices) {
    return choices.stream().filter(unused -> random.nextBoolean()).toList();
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
