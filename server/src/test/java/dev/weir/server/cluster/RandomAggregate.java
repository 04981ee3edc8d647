package dev.weir.server.cluster;

import static dev.weir.server.cluster.RandomOrders.pick;

import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableFilter.Operator;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates one aggregate query on {@link RandomOrders}. Its shape and its values have separate
 * seeds, so a repeated shape meets the rollup that was built for other values.
 */
final class RandomAggregate {
  /** The ways in which an aggregate reaches the engine. */
  enum Kind {
    SQL,
    POSTGRESQL,
    PARAMETERS,
    DASHBOARD_FILTERS,
    JOINS,
    STRUCTURED
  }

  private static final String MODEL =
      """
      {'table': '%1$s.orders',
       'joins': [
         {'name': 'shop', 'table': '%1$s.shops', 'keys': [{'field': 'shop_id', 'column': 'id'}]},
         {'name': 'region', 'table': '%1$s.regions', 'keys': [{'field': 'shop.region_id', 'column': 'id'}]}],
       'measures': [
         {'name': 'revenue', 'aggregate': 'Sum', 'field': 'price'},
         {'name': 'paid', 'aggregate': 'Count', 'filters': [{'field': 'status', 'operator': 'In', 'values': ['paid']}]},
         {'name': 'order_value', 'ratio': {'numerator': 'revenue', 'denominator': 'paid'}}]}""";

  private final Kind kind;
  private final Random shape;
  private final Random values;
  private final boolean joined;
  private final boolean ordered;
  private final List<Object> parameters = new ArrayList<>();

  RandomAggregate(Kind kind, long shapeSeed, Random values) {
    this.kind = kind;
    this.shape = new Random(shapeSeed);
    this.values = values;
    joined = kind == Kind.JOINS || shape.nextInt(5) == 0;
    ordered = kind != Kind.STRUCTURED && shape.nextBoolean();
  }

  /** Returns whether the query defines the order of all rows. */
  boolean ordered() {
    return ordered;
  }

  /** Generates the query. Must be called only once. */
  QueryRequest request(String namespace, ZoneId zone) {
    String sql = kind == Kind.STRUCTURED ? structured(namespace, zone) : sql();
    return TestingQueryRunner.request(sql)
        .withDefaultNamespace(namespace)
        .withTimeZone(zone)
        .withParameters(parameters)
        .withDialect(kind == Kind.POSTGRESQL ? SqlDialect.POSTGRESQL : SqlDialect.DUCKDB)
        .withFilters(
            kind == Kind.DASHBOARD_FILTERS ? some(1, 2, () -> filter(namespace)) : List.of());
  }

  private String sql() {
    List<String> keys = some(0, 2, this::key);
    List<String> items = new ArrayList<>(keys);
    for (String measure : some(1, 3, this::measure)) {
      items.add(measure + pick(shape, "", " AS m" + items.size()));
    }
    StringBuilder sql =
        new StringBuilder("SELECT " + String.join(", ", items) + " FROM " + source());
    List<String> conditions = some(kind == Kind.PARAMETERS ? 1 : 0, 2, this::condition);
    if (!conditions.isEmpty()) {
      sql.append(" WHERE ").append(String.join(pick(shape, " AND ", " AND ", " OR "), conditions));
    }
    if (!keys.isEmpty()) {
      String list = String.join(", ", keys);
      sql.append(" GROUP BY ")
          .append(pick(shape, list, list, ordinals(keys), "ALL", "ROLLUP (" + list + ")"));
    }
    if (shape.nextInt(5) == 0) {
      sql.append(" HAVING ")
          .append(pick(shape, "count(*)", "sum(q)"))
          .append(" > ")
          .append(number());
    }
    String query =
        pick(shape, "%s", "%s", "%s", "SELECT * FROM (%s) t", "WITH t AS (%s) SELECT * FROM t")
            .formatted(sql);
    return ordered
        ? query + " ORDER BY " + ordinals(items) + pick(shape, "", " DESC LIMIT 5")
        : query;
  }

  private String source() {
    String facts =
        shape.nextInt(6) > 0
            ? "orders o"
            : pick(
                shape,
                "recent o",
                "(SELECT * FROM orders WHERE q > 1) o",
                "orders o AT (VERSION => 'loaded')");
    if (!joined) {
      return facts;
    }
    return "%s %s JOIN shops s ON s.id = o.shop_id%s %s JOIN regions r ON r.id = s.region_id"
        .formatted(
            facts,
            pick(shape, "INNER", "INNER", "LEFT", "LEFT", "LEFT", "RIGHT", "FULL"),
            pick(shape, "", "", "", " AND s.area > 10", " AND o.q = 1"),
            pick(shape, "INNER", "LEFT"));
  }

  private String key() {
    if (joined && shape.nextBoolean()) {
      return pick(shape, "city", "r.label", "coalesce(s.city, g)", "s.id");
    }
    String time = pick(shape, "d", "ts");
    return pick(
        shape,
        "g",
        "o.status",
        "q",
        time,
        "upper(g)",
        "coalesce(g, 'none')",
        "n / 2",
        "ts::DATE",
        "n % " + pick(values, 2, 3),
        "CASE WHEN n > " + pick(values, 0, 7) + " THEN 'high' ELSE 'low' END",
        "date_trunc('%s', %s)".formatted(pick(values, "hour", "day", "week", "month"), time),
        "extract(%s FROM %s)".formatted(pick(values, "dow", "month"), time));
  }

  private String measure() {
    return switch (shape.nextInt(12)) {
      case 0 -> aggregate() + " / nullif(" + aggregate() + ", 0)";
      case 1 -> "coalesce(" + aggregate() + ", 0) + " + number();
      case 2 -> "rank() OVER (ORDER BY " + aggregate() + ")";
      case 3 -> pick(shape, "min(g)", "max(ts)", "min(d)", "count(DISTINCT g)", "bool_or(n > 7)");
      case 4 ->
          pick(
              shape,
              "median(q)",
              "quantile_cont(x, 0.25)",
              "quantile_disc(n, 0.9)",
              "median(price)",
              "percentile_cont(0.5) WITHIN GROUP (ORDER BY n DESC)");
      default -> aggregate();
    };
  }

  private String aggregate() {
    String value =
        joined && shape.nextInt(6) == 0
            ? pick(shape, "area", "area * price")
            : pick(
                shape,
                "n",
                "o.q",
                "price",
                "x",
                "price * q",
                "coalesce(n, 1)",
                "1",
                "x * " + pick(values, 2, 3));
    String call =
        pick(
                shape,
                "count(*)",
                "count(#)",
                "sum(#)",
                "sum(#)",
                "avg(#)",
                "min(#)",
                "max(#)",
                pick(shape, "count(DISTINCT #)", "sum(DISTINCT #)"))
            .replace("#", value);
    return shape.nextInt(5) == 0 ? call + " FILTER (WHERE " + condition() + ")" : call;
  }

  private String condition() {
    return switch (shape.nextInt(joined ? 11 : 8)) {
      case 0 -> "g = " + string("a", "B", "O'x", "missing");
      case 1 -> "status NOT IN (" + string("paid", "7") + ", " + string("open", "") + ")";
      case 2 -> "n " + pick(values, "<", ">=", "<>") + " " + number();
      case 3 -> "d >= " + string("2026-01-28", "2026-02-01", "2030-01-01") + "::DATE";
      case 4 -> "ts < " + string("2026-02-01", "2026-04-01", "2026-11-01 01:45") + "::TIMESTAMPTZ";
      case 5 -> "(q IS NULL OR q BETWEEN 2 AND " + number() + ")";
      case 6 -> "lower(g) LIKE " + string("b%", "%");
      case 7 -> "price > " + number();
      case 8 -> "s.id IS NULL";
      default -> "city = " + string("Oslo", "Rome", "Bern");
    };
  }

  private TableFilter filter(String namespace) {
    String orders = namespace + ".orders";
    return switch (shape.nextInt(joined ? 7 : 4)) {
      case 0 ->
          new TableFilter(
              orders,
              "g",
              pick(values, Operator.IN, Operator.NONE_OF),
              Arrays.asList(pick(values, "a", "*"), pick(values, "B", null)));
      case 1 ->
          new TableFilter(
              orders,
              "ts",
              Operator.BETWEEN,
              List.of("2026-02-01", pick(values, "2026-04-01", "2026-12-01")));
      case 2 ->
          new TableFilter(
              orders, "status", Operator.EQ, List.of(pick(values, "paid", "open", "missing")));
      case 3 ->
          new TableFilter(
              orders,
              "price",
              pick(values, Operator.GT, Operator.LE),
              List.of(new BigDecimal("0.005")));
      default ->
          new TableFilter(
              namespace + ".shops",
              "city",
              pick(values, Operator.IN, Operator.NONE_OF),
              List.of(pick(values, "Oslo", "Rome")),
              pick(shape, null, FilterReach.of("city")));
    };
  }

  private String structured(String namespace, ZoneId zone) {
    List<String> dimensions =
        new ArrayList<>(
            some(
                0,
                1,
                () ->
                    pick(
                        shape,
                        "{'field': 'g'}",
                        "{'field': 'shop.city'}",
                        "{'field': 'region.label'}",
                        "{'field': 'status', 'top': {'count': 2}}",
                        "{'field': 'n', 'binWidth': 25}")));
    String calculation = pick(shape, "null", "null", "'Share'");
    if (shape.nextBoolean()) {
      dimensions.add(
          "{'field': '%s', 'grain': '%s'}"
              .formatted(pick(shape, "d", "ts"), pick(values, "Week", "Month", "Quarter")));
      calculation = pick(shape, calculation, calculation, "'RunningTotal'", "'PreviousPeriod'");
    }
    String measure =
        pick(
            shape,
            "'measure': 'order_value'",
            "'measure': 'paid'",
            "'aggregate': '%s', 'field': '%s'"
                .formatted(
                    pick(shape, "Sum", "Average", "Max", "CountDistinct", "Median"),
                    pick(shape, "q", "x", "shop.area")));
    List<String> filters =
        some(
            0,
            1,
            () ->
                "{'field': '%s', 'operator': 'NotIn', 'values': ['%s']}"
                    .formatted(pick(shape, "status", "shop.city"), pick(values, "paid", "Rome")));
    String query =
        "{'model': 'sales', 'dimensions': %s, 'filters': %s, 'measures': [{'measure': 'revenue'}, {%s, 'name': 'm', 'calculation': %s}]}"
            .formatted(dimensions, filters, measure, calculation);
    return QueryCompiler.compile(
            parse(query, StructuredQuery.class),
            QuerySource.ofModel(
                "sales", parse(MODEL.formatted(namespace), ModelSpec.class), List.of()),
            new QueryCalendar(
                LocalDate.of(2027, 1, 1).atStartOfDay(zone),
                pick(values, DayOfWeek.MONDAY, DayOfWeek.SUNDAY),
                pick(values, Month.JANUARY, Month.FEBRUARY)))
        .sql();
  }

  private String number() {
    Long value = pick(values, 0L, 2L, 7L, 50L);
    return kind == Kind.PARAMETERS ? bind(value) : value.toString();
  }

  private String string(String... choices) {
    String value = pick(values, choices);
    return kind == Kind.PARAMETERS ? bind(value) : SqlText.string(value);
  }

  private String bind(Object value) {
    parameters.add(value);
    return ordered ? "?" : "$" + parameters.size();
  }

  private <T> List<T> some(int min, int max, Supplier<T> generator) {
    return Stream.generate(generator).limit(shape.nextInt(min, max + 1)).toList();
  }

  private static String ordinals(List<String> items) {
    return IntStream.rangeClosed(1, items.size())
        .mapToObj(Integer::toString)
        .collect(Collectors.joining(", "));
  }

  private static <T> T parse(String json, Class<T> type) {
    return InternalJson.read(JsonMappers.STRICT, json.replace('\'', '"'), type);
  }
}
