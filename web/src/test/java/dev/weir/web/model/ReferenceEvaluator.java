package dev.weir.web.model;

import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryFilters;
import dev.weir.content.query.ResultOptions;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.query.TopValues;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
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
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates a structured query in plain Java, by its definition: each cell is computed from the
 * list of its source rows. It shares no code with the compiler.
 */
final class ReferenceEvaluator {
  private static final String TIME = "ordered";

  /** The time of a row before it was moved to a later period. */
  private static final String OWN_TIME = "own";

  private enum Special {
    OTHER,
    TOTAL
  }

  private final StructuredQuery query;
  private final ResultOptions options;
  private final List<Map<String, Object>> source;
  private final List<QueryDimension> dimensions;
  private final Set<List<Object>> retained = new HashSet<>();
  private final Map<Integer, List<Object>> top = new HashMap<>();
  private final Map<Integer, Map<List<Object>, List<Map<String, Object>>>> passes = new HashMap<>();
  private final Map<List<Object>, Object> memo = new HashMap<>();

  /** The position of the dimension by period, or -1. */
  private final int axis;

  /** Null without a dimension by period or a compared date range. */
  private final ReferenceCalendar calendar;

  private final List<ZonedDateTime> times;
  private final ZonedDateTime through;

  ReferenceEvaluator(
      StructuredQuery query,
      List<Map<String, Object>> source,
      QueryCalendar settings,
      ResultOptions options) {
    this.query = query;
    this.options = options;
    this.source = source;
    this.dimensions = query.dimensions();
    this.axis = dimensions.stream().map(QueryDimension::columnName).toList().indexOf(TIME);
    this.calendar = calendar(settings);
    this.times =
        calendar == null
            ? List.of()
            : source.stream()
                .map(ReferenceEvaluator::time)
                .filter(this::isExamined)
                .sorted()
                .toList();
    this.through = calendar == null ? null : calendar.through(times);
    List<Map<String, Object>> rows = filtered(0);
    rows.stream()
        .collect(Collectors.groupingBy(this::buckets))
        .forEach(
            (key, members) -> {
              if (query.filters().stream()
                  .filter(filter -> filter.measure() != null)
                  .allMatch(
                      filter ->
                          ReferenceValues.matches(
                              filter,
                              ReferenceValues.aggregate(query.measures().getFirst(), members)))) {
                retained.add(key);
              }
            });
    for (int i = 0; i < dimensions.size(); i++) {
      if (dimensions.get(i).top() != null) {
        top.put(i, rank(i, rows));
      }
    }
  }

  private ReferenceCalendar calendar(QueryCalendar settings) {
    List<QueryFilter> bounds = query.filters().stream().filter(this::isDateBound).toList();
    LocalDate from =
        bounds.stream()
            .map(QueryFilter::min)
            .filter(Objects::nonNull)
            .map(LocalDate::parse)
            .max(Comparator.naturalOrder())
            .orElse(null);
    LocalDate until =
        bounds.stream()
            .map(QueryFilter::max)
            .filter(Objects::nonNull)
            .map(day -> LocalDate.parse(day).plusDays(1))
            .min(Comparator.naturalOrder())
            .orElse(null);
    if (axis >= 0) {
      return new ReferenceCalendar(settings, dimensions.get(axis).grain(), from, until);
    }
    until = until == null ? settings.now().toLocalDate().plusDays(1) : until;
    return has(Calculation::comparesPeriods) && from != null && from.isBefore(until)
        ? new ReferenceCalendar(settings, null, from, until)
        : null;
  }

  private boolean isDateBound(QueryFilter filter) {
    return TIME.equals(filter.field()) && alternatives(filter).allMatch(filter::equals);
  }

  private Stream<QueryFilter> alternatives(QueryFilter filter) {
    return query.filters().stream().filter(other -> ReferenceValues.isAlternative(filter, other));
  }

  /** Unless the query looks back, only the times near its date range show where the data ends. */
  private boolean isExamined(ZonedDateTime time) {
    int margin = calendar.sampleDays();
    return time != null
        && (has(Calculation::looksBack)
            || ((calendar.from() == null
                    || !time.toLocalDate().plusDays(margin).isBefore(calendar.from()))
                && (calendar.until() == null
                    || time.toLocalDate().minusDays(margin).isBefore(calendar.until()))));
  }

  private boolean has(Predicate<Calculation> test) {
    return query.measures().stream()
        .map(QueryMeasure::calculation)
        .filter(Objects::nonNull)
        .anyMatch(test);
  }

  boolean marksIncomplete() {
    return calendar != null && options.markIncomplete();
  }

  /** Returns the measures and the mark of each result row, by the text of its dimensions. */
  Map<String, List<Object>> evaluate() {
    Set<List<Object>> shown = shown();
    int along = Math.max(0, axis);
    Map<List<Object>, List<List<Object>>> lines =
        shown.stream().collect(Collectors.groupingBy(cell -> only(cell, i -> i != along)));
    Map<String, List<Object>> result = new TreeMap<>();
    for (List<Object> cell : shown) {
      List<Object> values = new ArrayList<>();
      query
          .measures()
          .forEach(
              measure ->
                  values.add(calculate(measure, cell, lines.get(only(cell, i -> i != along)))));
      if (marksIncomplete() && axis < 0) {
        values.add(through == null ? null : through.toLocalDate().toString());
      } else if (marksIncomplete()) {
        values.add(
            cell.get(axis) instanceof ZonedDateTime period
                ? calendar.incomplete(period, through)
                : null);
      }
      result.put(text(cell), values);
    }
    return result;
  }

  /**
   * Returns the groups with rows, now or in a compared period, and every period of every series.
   */
  private Set<List<Object>> shown() {
    Set<List<Object>> shown = new HashSet<>(cells(0).keySet());
    if (!query.filters().equals(query.fieldFilters())) {
      return shown;
    }
    for (QueryMeasure measure : query.measures()) {
      if (calendar != null
          && measure.calculation() != null
          && measure.calculation().comparesPeriods()) {
        shown.addAll(cells(measure.periods()).keySet());
      }
    }
    boolean running = has(Calculation.RUNNING_TOTAL::equals);
    if (query.totals() != null
        || !(running || (axis >= 0 && (options.fillPeriods() || has(Calculation::looksBack))))) {
      return shown;
    }
    Predicate<Integer> along = i -> axis < 0 ? i == 0 : dimensions.get(i).field().equals(TIME);
    Set<List<Object>> periods =
        cells(0).keySet().stream()
            .map(cell -> only(cell, along))
            .collect(Collectors.toCollection(HashSet::new));
    if (axis >= 0 && low() != null && limit() != null) {
      instants(low(), query.fieldFilters())
          .forEach(time -> periods.add(only(buckets(Map.of(TIME, time)), along)));
    }
    Set<List<Object>> series =
        shown.stream()
            .map(cell -> only(cell, along.negate()))
            .collect(Collectors.toCollection(HashSet::new));
    if (IntStream.range(0, dimensions.size()).allMatch(along::test)) {
      series.add(List.of());
    }
    for (List<Object> period : periods) {
      for (List<Object> one : series) {
        shown.add(
            IntStream.range(0, period.size())
                .mapToObj(i -> (along.test(i) ? period : one).get(i))
                .toList());
      }
    }
    return shown;
  }

  private Stream<ZonedDateTime> instants(ZonedDateTime first, List<QueryFilter> filters) {
    List<QueryFilter> onTime =
        filters.stream()
            .filter(
                filter ->
                    TIME.equals(filter.field())
                        && alternatives(filter).allMatch(other -> TIME.equals(other.field())))
            .toList();
    return calendar.instants(first, limit()).stream()
        .filter(time -> ReferenceValues.passes(onTime, field -> time));
  }

  private Stream<ZonedDateTime> periodsWithRows() {
    return cells(0).keySet().stream()
        .map(cell -> cell.get(axis))
        .filter(ZonedDateTime.class::isInstance)
        .map(ZonedDateTime.class::cast);
  }

  private ZonedDateTime low() {
    Stream<ZonedDateTime> filtered =
        calendar.from() == null || times.isEmpty()
            ? Stream.empty()
            : Stream.of(
                calendar.start(Collections.max(List.of(times.getFirst(), at(calendar.from())))));
    return Stream.concat(periodsWithRows(), filtered).min(Comparator.naturalOrder()).orElse(null);
  }

  /** Returns the last instant of the result; null if it has no periods. */
  private ZonedDateTime limit() {
    if (axis < 0) {
      return through == null ? at(calendar.until()).minusNanos(1) : through;
    }
    Stream<ZonedDateTime> filtered =
        (calendar.from() == null && calendar.until() == null) || times.isEmpty()
            ? Stream.empty()
            : Stream.concat(
                    Stream.of(times.getLast()),
                    Stream.of(calendar.tomorrow(), calendar.until())
                        .filter(Objects::nonNull)
                        .map(day -> at(day).minusNanos(1)))
                .sorted()
                .limit(1);
    return Stream.concat(periodsWithRows(), filtered)
        .max(Comparator.naturalOrder())
        .map(last -> calendar.end(last).minusNanos(1))
        .map(end -> through != null && through.isBefore(end) ? through : end)
        .orElse(null);
  }

  private ZonedDateTime at(LocalDate day) {
    return day.atStartOfDay(times.getFirst().getZone());
  }

  /** Returns the first time under the filters on other fields, or null. */
  private ZonedDateTime begin() {
    return once(
        List.of("begin"),
        () -> {
          List<QueryFilter> others =
              query.fieldFilters().stream()
                  .filter(
                      filter -> alternatives(filter).noneMatch(other -> TIME.equals(other.field())))
                  .toList();
          return source.stream()
              .filter(row -> time(row) != null && ReferenceValues.passes(others, row::get))
              .map(ReferenceEvaluator::time)
              .min(Comparator.naturalOrder())
              .orElse(null);
        });
  }

  @SuppressWarnings("unchecked")
  private <T> T once(List<Object> key, Supplier<T> value) {
    if (!memo.containsKey(key)) {
      memo.put(key, value.get());
    }
    return (T) memo.get(key);
  }

  /** Returns a cell with totals in place of the dimensions that fail the test. */
  private static List<Object> only(List<Object> cell, Predicate<Integer> test) {
    return IntStream.range(0, cell.size())
        .mapToObj(i -> test.test(i) ? cell.get(i) : Special.TOTAL)
        .toList();
  }

  private static String text(List<Object> cell) {
    return cell.stream()
        .map(
            value ->
                value instanceof Special
                    ? (value == Special.OTHER ? "o" : "t") + "null"
                    : "v"
                        + (value instanceof ZonedDateTime time
                            ? ReferenceCalendar.text(time)
                            : value))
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
            value -> ReferenceValues.aggregate(query.measures().getFirst(), groups.get(value)),
            Comparator.nullsLast(direction));
    return groups.keySet().stream()
        .sorted(byMeasure.thenComparing(ReferenceEvaluator::compare))
        .limit(limit.count())
        .toList();
  }

  private Map<List<Object>, List<Map<String, Object>>> cells(int periodsBack) {
    if (!passes.containsKey(periodsBack)) {
      passes.put(periodsBack, group(filtered(periodsBack)));
    }
    return passes.get(periodsBack);
  }

  private Map<List<Object>, List<Map<String, Object>>> group(List<Map<String, Object>> rows) {
    Map<List<Object>, List<Map<String, Object>>> cells = new HashMap<>();
    if (dimensions.isEmpty() || query.totals() != null) {
      cells.put(Collections.nCopies(dimensions.size(), Special.TOTAL), new ArrayList<>());
    }
    for (Map<String, Object> row : rows) {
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

  /**
   * @param line the cells that differ from this one only along the axis of a running total
   */
  private Double calculate(QueryMeasure measure, List<Object> cell, List<List<Object>> line) {
    List<Map<String, Object>> rows = cells(0).get(cell);
    Double value =
        rows == null ? orZero(measure, List.of()) : ReferenceValues.aggregate(measure, rows);
    int along = Math.max(0, axis);
    return switch (measure.calculation()) {
      case null -> value;
      case SHARE -> ReferenceValues.divide(value, whole(measure, cell));
      case RUNNING_TOTAL ->
          orZero(
              measure,
              line.stream()
                  .filter(other -> compare(other.get(along), cell.get(along)) <= 0)
                  .flatMap(other -> cells(0).getOrDefault(other, List.of()).stream())
                  .toList());
      case MOVING_AVERAGE -> movingAverage(measure, cell);
      case PREVIOUS_PERIOD -> previous(measure, cell);
      case CHANGE -> ReferenceValues.subtract(orZero(measure, rows), previous(measure, cell));
      case PERCENT_CHANGE -> {
        Double previous = previous(measure, cell);
        yield previous == null
            ? null
            : ReferenceValues.divide(
                ReferenceValues.subtract(orZero(measure, rows), previous), Math.abs(previous));
      }
    };
  }

  private static Double orZero(QueryMeasure measure, List<Map<String, Object>> rows) {
    Double value = ReferenceValues.aggregate(measure, rows == null ? List.of() : rows);
    return value == null && ReferenceValues.isAdditive(measure) ? (Double) 0.0 : value;
  }

  private Double whole(QueryMeasure measure, List<Object> cell) {
    Predicate<Integer> within =
        i ->
            measure.within().contains(dimensions.get(i).columnName())
                && cell.get(i) != Special.TOTAL;
    List<Object> key = only(cell, within);
    return once(
        List.of(measure, key),
        () ->
            ReferenceValues.aggregate(
                measure,
                filtered(0).stream()
                    .filter(row -> only(groups(row), within).equals(key))
                    .toList()));
  }

  private Double previous(QueryMeasure measure, List<Object> cell) {
    if (calendar == null || (axis >= 0 && !(cell.get(axis) instanceof ZonedDateTime))) {
      return null;
    }
    List<Map<String, Object>> rows = cells(measure.periods()).getOrDefault(cell, List.of());
    ZonedDateTime end =
        axis < 0 ? at(calendar.until()) : calendar.end((ZonedDateTime) cell.get(axis));
    boolean begun = begin() != null && calendar.plus(begin(), measure.periods()).isBefore(end);
    return rows.isEmpty() && !begun ? null : orZero(measure, rows);
  }

  private Double movingAverage(QueryMeasure measure, List<Object> cell) {
    List<QueryFilter> filters =
        query.fieldFilters().stream()
            .map(
                filter ->
                    isDateBound(filter)
                        ? QueryFilters.range(TIME, filter.operator(), null, filter.max())
                        : filter)
            .toList();
    List<ZonedDateTime> periods =
        once(
            List.of(measure, "periods"),
            () -> {
              Stream<ZonedDateTime> reach =
                  Stream.ofNullable(calendar.from())
                      .map(day -> calendar.plus(calendar.start(at(day)), 1 - measure.periods()));
              return Stream.concat(Stream.ofNullable(begin()), reach)
                  .filter(unused -> limit() != null)
                  .max(Comparator.naturalOrder())
                  .map(
                      first ->
                          instants(calendar.start(first), filters)
                              .map(calendar::start)
                              .distinct()
                              .toList())
                  .orElse(List.of());
            });
    Predicate<Integer> series =
        i -> !dimensions.get(i).field().equals(TIME) || !followsAxis(dimensions.get(i));
    Map<List<Object>, List<Map<String, Object>>> history =
        once(
            List.of(measure, "history"),
            () ->
                source.stream()
                    .filter(row -> ReferenceValues.passes(filters, row::get))
                    .collect(
                        Collectors.groupingBy(
                            row ->
                                Arrays.asList(groups(row).get(axis), only(groups(row), series)))));
    int last = cell.get(axis) == null ? -1 : periods.indexOf((ZonedDateTime) cell.get(axis));
    if (last + 1 < measure.periods()) {
      return null;
    }
    OptionalDouble mean =
        periods.subList(last + 1 - measure.periods(), last + 1).stream()
            .map(period -> orZero(measure, history.get(List.of(period, only(cell, series)))))
            .filter(Objects::nonNull)
            .mapToDouble(Double::doubleValue)
            .average();
    return mean.isPresent() ? (Double) mean.getAsDouble() : null;
  }

  /** The weekdays of a week or month are series, but a day has only one. */
  private boolean followsAxis(QueryDimension dimension) {
    return dimension.grain() != Grain.WEEKDAY
        || calendar.grain() == Grain.DAY
        || calendar.grain() == Grain.HOUR;
  }

  private List<Map<String, Object>> filtered(int periodsBack) {
    ZonedDateTime limit = periodsBack == 0 ? null : limit();
    List<QueryFilter> filters = query.fieldFilters();
    return source.stream()
        .map(row -> periodsBack == 0 ? row : moved(row, periodsBack))
        .filter(
            row ->
                periodsBack == 0
                    || (limit != null && time(row) != null && !time(row).isAfter(limit)))
        .filter(row -> ReferenceValues.passes(filters, row::get))
        .toList();
  }

  private Map<String, Object> moved(Map<String, Object> row, int periods) {
    Map<String, Object> moved = new HashMap<>(row);
    if (time(row) != null) {
      moved.put(OWN_TIME, time(row));
      moved.put(TIME, calendar.plus(time(row), periods));
    }
    return moved;
  }

  private static ZonedDateTime time(Map<String, Object> row) {
    return (ZonedDateTime) row.get(TIME);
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
    return dimensions.stream().map(dimension -> bucket(dimension, row)).toList();
  }

  private Object bucket(QueryDimension dimension, Map<String, Object> row) {
    Object value = row.get(dimension.field());
    if (value instanceof ZonedDateTime time) {
      ZonedDateTime own =
          followsAxis(dimension) ? time : (ZonedDateTime) row.getOrDefault(OWN_TIME, time);
      return dimension.grain() == Grain.WEEKDAY
          ? own.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH)
          : once(List.of(time, dimension), () -> calendar.start(time, dimension.grain()));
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
        .thenComparingLong(value -> value instanceof ZonedDateTime time ? time.toEpochSecond() : 0)
        .thenComparing(String::valueOf)
        .compare(first, second);
  }
}
