package dev.weir.web.model;

import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.query.TopValues;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates a structured query in plain Java, by its definition: each cell is computed from the
 * list of its source rows. It shares no code with the compiler.
 */
final class ReferenceEvaluator {
  private enum Special {
    OTHER,
    TOTAL
  }

  private final StructuredQuery query;
  private final List<Map<String, Object>> source;
  private final List<QueryDimension> dimensions;
  private final Set<List<Object>> retained = new HashSet<>();
  private final Map<Integer, List<Object>> top = new HashMap<>();

  ReferenceEvaluator(StructuredQuery query, List<Map<String, Object>> source) {
    this.query = query;
    this.source = source;
    this.dimensions = query.dimensions();
    List<Map<String, Object>> rows = filtered(0);
    rows.stream()
        .collect(Collectors.groupingBy(this::buckets))
        .forEach(
            (key, members) -> {
              if (query.filters().stream()
                  .filter(filter -> filter.measure() != null)
                  .allMatch(
                      filter -> matches(filter, aggregate(query.measures().getFirst(), members)))) {
                retained.add(key);
              }
            });
    for (int i = 0; i < dimensions.size(); i++) {
      if (dimensions.get(i).top() != null) {
        top.put(i, rank(i, rows));
      }
    }
  }

  /** Returns the measures of each result row, by the text of its dimensions and markers. */
  Map<String, List<Double>> evaluate() {
    Map<List<Object>, List<Map<String, Object>>> cells = cells(0);
    Map<String, List<Double>> result = new TreeMap<>();
    cells
        .keySet()
        .forEach(
            cell ->
                result.put(
                    text(cell),
                    query.measures().stream()
                        .map(measure -> calculate(measure, cell, cells))
                        .toList()));
    return result;
  }

  private static String text(List<Object> cell) {
    return cell.stream()
        .map(
            value ->
                value instanceof Special
                    ? (value == Special.OTHER ? "o" : "t") + "null"
                    : "v" + value)
        .collect(Collectors.joining("|"));
  }

  private List<Object> rank(int dimension, List<Map<String, Object>> rows) {
    Map<Object, List<Map<String, Object>>> groups = new HashMap<>();
    rows.stream()
        .filter(this::isRetained)
        .forEach(
            row ->
                groups
                    .computeIfAbsent(buckets(row).get(dimension), unused -> new ArrayList<>())
                    .add(row));
    TopValues limit = dimensions.get(dimension).top();
    Comparator<Double> direction =
        Boolean.TRUE.equals(limit.ascending())
            ? Comparator.naturalOrder()
            : Comparator.reverseOrder();
    Comparator<Object> byMeasure =
        Comparator.comparing(
            value -> aggregate(query.measures().getFirst(), groups.get(value)),
            Comparator.nullsLast(direction));
    return groups.keySet().stream()
        .sorted(byMeasure.thenComparing(ReferenceEvaluator::compare))
        .limit(limit.count())
        .toList();
  }

  private Map<List<Object>, List<Map<String, Object>>> cells(int periodsBack) {
    Map<List<Object>, List<Map<String, Object>>> cells = new HashMap<>();
    if (dimensions.isEmpty() || query.totals() != null) {
      cells.put(Collections.nCopies(dimensions.size(), Special.TOTAL), new ArrayList<>());
    }
    for (Map<String, Object> row : filtered(periodsBack)) {
      List<Object> groups = groups(row);
      boolean cut =
          top.keySet().stream()
              .anyMatch(
                  i ->
                      !dimensions.get(i).top().combinesOther()
                          && !top.get(i).contains(groups.get(i)));
      for (int totaled = 0; totaled < 1 << dimensions.size(); totaled++) {
        if (!cut && isRetained(row) && isShown(totaled)) {
          int mask = totaled;
          List<Object> cell =
              IntStream.range(0, groups.size())
                  .mapToObj(i -> (mask >> i & 1) == 1 ? Special.TOTAL : groups.get(i))
                  .toList();
          cells.computeIfAbsent(cell, unused -> new ArrayList<>()).add(row);
        }
      }
    }
    return cells;
  }

  /**
   * A row of an earlier period counts even if its group is empty now, unless groups are filtered.
   */
  private boolean isRetained(Map<String, Object> row) {
    return query.filters().equals(query.fieldFilters()) || retained.contains(buckets(row));
  }

  /** On each axis of a pivot table, only trailing dimensions are totaled. */
  private boolean isShown(int totaled) {
    if (query.totals() == null) {
      return totaled == 0;
    }
    return Stream.of(true, false)
        .allMatch(
            columns ->
                IntStream.range(0, dimensions.size())
                    .filter(
                        i ->
                            query.totals().columns().contains(dimensions.get(i).columnName())
                                == columns)
                    .mapToObj(i -> Integer.toString(totaled >> i & 1))
                    .collect(Collectors.joining())
                    .matches(Boolean.FALSE.equals(query.totals().subtotals()) ? "0*|1*" : "0*1*"));
  }

  private Double calculate(
      QueryMeasure measure, List<Object> cell, Map<List<Object>, List<Map<String, Object>>> cells) {
    Double value = aggregate(measure, cells.get(cell));
    return switch (measure.calculation()) {
      case null -> value;
      case SHARE ->
          divide(
              value,
              aggregate(
                  measure,
                  filtered(0).stream().filter(row -> isWithin(measure, row, cell)).toList()));
      case RUNNING_TOTAL, MOVING_AVERAGE ->
          aggregate(
              measure,
              cells.keySet().stream()
                  .filter(other -> precedes(other, cell))
                  .flatMap(other -> cells.get(other).stream())
                  .toList());
      case PREVIOUS_PERIOD -> previous(measure, cell);
      case CHANGE -> subtract(value, previous(measure, cell));
      case PERCENT_CHANGE -> {
        Double previous = previous(measure, cell);
        yield previous == null ? null : divide(subtract(value, previous), Math.abs(previous));
      }
    };
  }

  private boolean isWithin(QueryMeasure measure, Map<String, Object> row, List<Object> cell) {
    return IntStream.range(0, cell.size())
        .filter(
            i ->
                measure.within().contains(dimensions.get(i).columnName())
                    && cell.get(i) != Special.TOTAL)
        .allMatch(i -> Objects.equals(groups(row).get(i), cell.get(i)));
  }

  private boolean precedes(List<Object> other, List<Object> cell) {
    int along = Math.max(0, timeAxis());
    return IntStream.range(0, cell.size())
        .allMatch(
            i ->
                i == along
                    ? compare(other.get(i), cell.get(i)) <= 0
                    : Objects.equals(other.get(i), cell.get(i)));
  }

  private final Map<Integer, Map<List<Object>, List<Map<String, Object>>>> earlier =
      new HashMap<>();

  private Double previous(QueryMeasure measure, List<Object> cell) {
    List<Map<String, Object>> rows =
        earlier.computeIfAbsent(measure.periods(), this::cells).get(cell);
    return rows == null || !(cell.get(timeAxis()) instanceof LocalDate)
        ? null
        : aggregate(measure, rows);
  }

  private int timeAxis() {
    return IntStream.range(0, dimensions.size())
        .filter(i -> dimensions.get(i).groupsByPeriod())
        .findFirst()
        .orElse(-1);
  }

  private List<Map<String, Object>> filtered(int periodsBack) {
    return source.stream()
        .map(row -> periodsBack == 0 ? row : moved(row, periodsBack))
        .filter(
            row ->
                query.fieldFilters().stream()
                    .allMatch(filter -> matches(filter, row.get(filter.field()))))
        .toList();
  }

  private Map<String, Object> moved(Map<String, Object> row, int periods) {
    Map<String, Object> moved = new HashMap<>(row);
    if (row.get("ordered") instanceof LocalDate day) {
      moved.put(
          "ordered",
          switch (dimensions.get(timeAxis()).grain()) {
            case QUARTER -> day.plusMonths(3L * periods);
            case MONTH -> day.plusMonths(periods);
            default -> day.plusWeeks(periods);
          });
    }
    return moved;
  }

  private List<Object> groups(Map<String, Object> row) {
    List<Object> groups = new ArrayList<>(buckets(row));
    top.forEach(
        (i, values) -> {
          if (dimensions.get(i).top().combinesOther() && !values.contains(groups.get(i))) {
            groups.set(i, Special.OTHER);
          }
        });
    return groups;
  }

  private List<Object> buckets(Map<String, Object> row) {
    return dimensions.stream()
        .map(dimension -> bucket(dimension, row.get(dimension.field())))
        .toList();
  }

  private static Object bucket(QueryDimension dimension, Object value) {
    if (value instanceof LocalDate day) {
      return switch (dimension.grain()) {
        case QUARTER -> day.withDayOfMonth(1).with(day.getMonth().firstMonthOfQuarter());
        case MONTH -> day.withDayOfMonth(1);
        default -> day.with(DayOfWeek.MONDAY);
      };
    }
    return value instanceof Double number
        ? (Object) (Math.floor(number / dimension.binWidth()) * dimension.binWidth())
        : value;
  }

  /** Orders values, then NULL, then "Other". */
  private static int compare(Object first, Object second) {
    Comparator<Object> kinds =
        Comparator.comparing(value -> value instanceof Special ? 2 : value == null ? 1 : 0);
    return kinds
        .thenComparingDouble(value -> value instanceof Double number ? number : 0)
        .thenComparing(String::valueOf)
        .compare(first, second);
  }

  private static boolean matches(QueryFilter filter, Object value) {
    boolean listed =
        value == null
            ? Boolean.TRUE.equals(filter.withNull())
            : filter.values().contains(value.toString());
    return switch (filter.operator()) {
      case IN -> listed;
      case NOT_IN -> !listed;
      case IS_NULL -> value == null;
      case IS_NOT_NULL -> value != null;
      case GREATER_THAN ->
          value instanceof Double number && number > Double.parseDouble(filter.values().getFirst());
      case RANGE ->
          value instanceof Double number
              && number >= Double.parseDouble(filter.min())
              && number <= Double.parseDouble(filter.max());
      case DATE_RANGE ->
          value instanceof LocalDate day
              && !day.isBefore(LocalDate.parse(filter.min()))
              && !day.isAfter(LocalDate.parse(filter.max()));
      case CONTAINS ->
          value instanceof String text
              && text.toLowerCase(Locale.ROOT)
                  .contains(filter.values().getFirst().toLowerCase(Locale.ROOT));
      default -> throw new IllegalArgumentException(filter.toString());
    };
  }

  private static Double aggregate(QueryMeasure measure, List<Map<String, Object>> rows) {
    if (measure.measure() != null) {
      // The model's measure: the sum of net over the number of paid orders.
      double paid = rows.stream().filter(row -> "paid".equals(row.get("status"))).count();
      return divide(
          aggregate(new QueryMeasure(Aggregate.SUM, "net", null, null, null, null, null), rows),
          paid);
    }
    List<Object> values =
        rows.stream()
            .map(row -> measure.field() == null ? row : row.get(measure.field()))
            .filter(Objects::nonNull)
            .toList();
    if (measure.aggregate() == Aggregate.COUNT || measure.aggregate() == Aggregate.COUNT_DISTINCT) {
      return (double)
          (measure.aggregate() == Aggregate.COUNT ? values.size() : new HashSet<>(values).size());
    }
    double[] sorted = values.stream().mapToDouble(value -> (Double) value).sorted().toArray();
    if (sorted.length == 0) {
      return null;
    }
    return switch (measure.aggregate()) {
      case SUM -> Arrays.stream(sorted).sum();
      case AVERAGE -> Arrays.stream(sorted).sum() / sorted.length;
      case MIN -> quantile(sorted, 0);
      case P25 -> quantile(sorted, 0.25);
      case MEDIAN -> quantile(sorted, 0.5);
      case P75 -> quantile(sorted, 0.75);
      case P90 -> quantile(sorted, 0.9);
      default -> quantile(sorted, 1);
    };
  }

  private static double quantile(double[] sorted, double fraction) {
    double position = fraction * (sorted.length - 1);
    int below = (int) position;
    return sorted[below] + (position - below) * (sorted[(int) Math.ceil(position)] - sorted[below]);
  }

  private static Double divide(Double dividend, Double divisor) {
    return dividend == null || divisor == null || divisor == 0 ? null : dividend / divisor;
  }

  private static Double subtract(Double first, Double second) {
    return first == null || second == null ? null : first - second;
  }
}
