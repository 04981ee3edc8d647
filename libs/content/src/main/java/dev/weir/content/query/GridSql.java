package dev.weir.content.query;

import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the cells of a result that also has rows for empty groups: the groups with rows, the
 * groups that had rows in a compared period, and every period for every series. Use one instance
 * per statement.
 *
 * <p>A grid that would not fit a chart is thinned, without changing a value. First it keeps only
 * the periods with rows and their neighbors, so that a line still falls to zero. If that is too
 * large as well, it is omitted, unless a stack of running totals would fall without it.
 */
final class GridSql {
  /** The pass with the groups that have rows. */
  static final String ROWS = "_rows";

  /** The last instant of the last period, or the end of the data inside that period. */
  static final String LIMIT = "(SELECT _limit FROM _span)";

  /** The most cells of a grid that no value depends on: the default row limit of a chart. */
  private static final int FILLED_MAX = 10_000;

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final ResultOptions options;
  private final @Nullable TimeAxis axis;
  private final List<Integer> all;

  /** The dimensions that form the periods, or the positions of a running total without periods. */
  private final List<Integer> along;

  private final List<Integer> series;

  GridSql(StructuredQuery query, QueryTerms terms, SourceSql fields, ResultOptions options) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.options = options;
    this.axis = terms.axis();
    this.all = IntStream.range(0, query.dimensions().size()).boxed().toList();
    this.along =
        all.stream()
            .filter(
                i ->
                    hasPeriods()
                        ? axis.isOn(dimension(i).field())
                            && PeriodSql.resolves(axis, dimension(i).grain())
                        : i == 0)
            .toList();
    this.series = all.stream().filter(i -> !along.contains(i)).toList();
  }

  /** Returns whether the result can have rows for empty groups. */
  boolean addsCells() {
    return crosses()
        || (mayAddCells() && axis != null && !QueryRules.listComparedPeriods(query).isEmpty());
  }

  /** Returns whether {@link #span} reads {@link ExtentSql}. */
  boolean needsExtent() {
    return hasPeriods() && addsCells() && !axis.range().isUnbounded();
  }

  /** A group that a measure filter removed must not come back as an empty group. */
  private boolean mayAddCells() {
    return !all.isEmpty()
        && !query.measures().isEmpty()
        && terms.having().isEmpty()
        && query.dimensions().stream()
            .noneMatch(one -> axis != null && axis.isOn(one.field()) && one.grain() == null);
  }

  /** Returns whether every period, or position, is combined with every series. */
  private boolean crosses() {
    if (!mayAddCells() || query.totals() != null) {
      return false;
    }
    boolean running = QueryRules.has(query, Calculation.RUNNING_TOTAL);
    if (!generatesPeriods()) {
      return running && !series.isEmpty();
    }
    boolean sortedByMeasure =
        query.sort().stream()
            .anyMatch(
                key ->
                    QuerySource.indexOf(query.measures(), QueryMeasure::columnName, key.by()) >= 0
                        || (key.total() != null
                            && along.contains(QueryRules.dimension(query, key.by()))));
    return running
        || QueryRules.looksBack(query)
        || (options.fillPeriods() && query.limit() == null && !sortedByMeasure);
  }

  /** Returns whether the date filter alone spans more periods than any grid can have. */
  boolean exceedsLimit() {
    TimeRange range = hasPeriods() && crosses() ? axis.range() : null;
    return range != null
        && range.start() != null
        && range.end() != null
        && Duration.between(range.start(), range.end()).dividedBy(axis.length())
            > PeriodSql.GRID_MAX;
  }

  boolean hasPeriods() {
    return axis != null && !axis.isRange();
  }

  private boolean generatesPeriods() {
    return hasPeriods() && along.stream().allMatch(i -> dimension(i).top() == null);
  }

  /**
   * Writes {@code _span}: the first period {@code _low} and {@link #LIMIT}. A date filter extends
   * the span to its bounds, but not beyond the data or into the future, where values are unknown
   * rather than zero.
   *
   * @param rows the pass with the groups that have rows
   */
  String span(String rows, boolean hasExtent) {
    String period = "_d" + axis.dimension();
    String low = "min(" + period + ")";
    String high = "max(" + period + ")";
    TimeRange range = axis.range();
    if (range.start() != null) {
      String start = "greatest(%s, %s)".formatted(ExtentSql.FIRST, TimeRange.sql(range.start()));
      low = "least(%s, %s)".formatted(low, axis.bucket(start));
    }
    if (!range.isUnbounded()) {
      LocalDateTime tomorrow = axis.calendar().today().plusDays(1).atStartOfDay();
      LocalDateTime end =
          range.end() == null || range.end().isAfter(tomorrow) ? tomorrow : range.end();
      String last = "least(%s, %s)".formatted(ExtentSql.LAST, TimeRange.before(TimeRange.sql(end)));
      high =
          "greatest(%s, CASE WHEN %s IS NOT NULL THEN %s END)"
              .formatted(high, ExtentSql.LAST, axis.bucket(last));
    }
    String limit = TimeRange.before(axis.bucket(axis.shift("_high", 1)));
    return """
        SELECT _low, CASE WHEN _high IS NOT NULL THEN %s END AS _limit
        FROM (SELECT %s AS _low, %s AS _high FROM %s WHERE isfinite(%s))"""
        .formatted(
            hasExtent ? "least(%s, %s)".formatted(limit, ExtentSql.THROUGH) : limit,
            low,
            high,
            rows,
            period);
  }

  /**
   * Adds the tables that the cells need, and writes the cells.
   *
   * @param earlier the passes of the compared periods
   */
  String cells(List<String> earlier, Map<String, String> tables) {
    List<String> added = new ArrayList<>();
    earlier.forEach(pass -> added.add(keysOf(all, pass)));
    if (crosses()) {
      if (!series.isEmpty()) {
        tables.put(
            "_series",
            Stream.concat(Stream.of(ROWS), earlier.stream())
                .map(pass -> "SELECT DISTINCT " + keys(series) + " FROM " + pass)
                .collect(Collectors.joining("\nUNION ")));
      }
      tables.put(
          "_periods",
          "SELECT DISTINCT %s FROM %s%s"
              .formatted(
                  keys(along),
                  ROWS,
                  generatesPeriods() ? "\nUNION " + generatedPeriods(earlier) : ""));
      // The window enforces the limit before the product is built.
      String periods = "(SELECT * FROM _periods QUALIFY " + productFits() + ")";
      added.add(keysOf(all, series.isEmpty() ? periods : periods + ", _series"));
    }
    return keysOf(all, ROWS)
        + "\nUNION SELECT * FROM (\n"
        + String.join("\nUNION ALL ", added)
        + "\n) AS _cell"
        + QueryTerms.clause("WHERE", "\n  AND ", possibleCells());
  }

  private String generatedPeriods(List<String> earlier) {
    String complete = PeriodSql.fits(axis, "_low", "_limit", seriesCount(), filledMax());
    String period = "_d" + axis.dimension();
    List<String> conditions = new ArrayList<>();
    conditions.add(PeriodSql.INSTANT + " BETWEEN (SELECT _low FROM _span) AND " + LIMIT);
    conditions.addAll(PeriodSql.conditions(axis, query.fieldFilters(), fields));
    return """
        SELECT %s FROM (
        SELECT %s FROM _span
        UNION ALL SELECT unnest([%s, %s]) FROM %s WHERE (SELECT NOT %s FROM _span)
        )%s"""
        .formatted(
            along.stream()
                .map(
                    i ->
                        BucketSql.of(PeriodSql.INSTANT, dimension(i).grain(), null, axis.calendar())
                            + ", 'v'")
                .collect(Collectors.joining(", ")),
            PeriodSql.instants(axis, "_low", "_limit", complete),
            axis.shift(period, -1),
            axis.shift(period, 1),
            Stream.concat(Stream.of(ROWS), earlier.stream())
                .map(pass -> "SELECT " + period + " FROM " + pass)
                .collect(Collectors.joining(" UNION ", "(", ")")),
            complete,
            QueryTerms.clause("WHERE", "\n  AND ", conditions));
  }

  private String seriesCount() {
    return series.isEmpty() ? "1" : "(SELECT count(*) FROM _series)";
  }

  private String productFits() {
    String cells = "count(*) OVER () * " + seriesCount() + " <= ";
    boolean stacked =
        options.fillPeriods()
            && !series.isEmpty()
            && QueryRules.has(query, Calculation.RUNNING_TOTAL);
    return stacked
        ? PeriodSql.require("(" + cells + PeriodSql.GRID_MAX + ")")
        : cells + filledMax();
  }

  /** A moving average has values in empty periods, so they are never thinned. */
  private int filledMax() {
    return QueryRules.has(query, Calculation.MOVING_AVERAGE) ? PeriodSql.GRID_MAX : FILLED_MAX;
  }

  /** A year column that has one value in each period is not combined with other years' periods. */
  private List<String> possibleCells() {
    if (!hasPeriods()) {
      return List.of();
    }
    return CalendarFields.listDimensions(query, axis, fields).stream()
        .map(
            i ->
                ("(EXISTS (SELECT 1 FROM %1$s WHERE %2$s) OR EXISTS (SELECT 1 FROM %1$s"
                        + " WHERE _d%3$s IS NOT NULL GROUP BY _d%3$s HAVING count(DISTINCT _d%4$s) > 1))")
                    .formatted(
                        ROWS,
                        GroupSql.sameGroup(ROWS, "_cell", List.of(axis.dimension(), i)),
                        axis.dimension(),
                        i))
        .toList();
  }

  private QueryDimension dimension(int position) {
    return query.dimensions().get(position);
  }

  private static String keysOf(List<Integer> dimensions, String from) {
    return "SELECT " + keys(dimensions) + " FROM " + from;
  }

  /** Returns the columns of dimensions in a pass. */
  static String keys(List<Integer> dimensions) {
    return dimensions.stream().map(i -> "_d" + i + ", _g" + i).collect(Collectors.joining(", "));
  }
}
