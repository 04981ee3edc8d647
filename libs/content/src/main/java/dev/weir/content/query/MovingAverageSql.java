package dev.weir.content.query;

import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes a moving average: the mean of a measure's values in a period and in those before it. Empty
 * periods count as 0 for sums and counts, and are skipped for other measures. The window reaches
 * back past a date filter, and the average is NULL until the data covers a whole window. Use one
 * instance per statement.
 */
final class MovingAverageSql {
  private static final int PERIODS_DEFAULT = 3;

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final GroupSql groups;
  private final TimeAxis axis;
  private final List<Integer> series;

  MovingAverageSql(
      StructuredQuery query, QueryTerms terms, SourceSql fields, GroupSql groups, TimeAxis axis) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.groups = groups;
    this.axis = axis;
    // A window of months continues across a dimension by year.
    this.series =
        groups.all().stream()
            .filter(
                i -> {
                  QueryDimension one = query.dimensions().get(i);
                  return !axis.isOn(one.field())
                      || one.grain() == null
                      || !axis.determines(one.grain());
                })
            .toList();
  }

  /** Returns the dimensions by which the pass is grouped. */
  List<Integer> dimensions() {
    return Stream.concat(Stream.of(axis.dimension()), series.stream()).toList();
  }

  /**
   * Writes the pass, with the average as {@code _m}.
   *
   * @param shown the table with the cells of the result
   * @param zeroIfEmpty whether an empty period counts as 0
   */
  String write(int measure, String shown, boolean zeroIfEmpty) {
    int periods =
        Objects.requireNonNullElse(query.measures().get(measure).periods(), PERIODS_DEFAULT);
    List<QueryFilter> filters = withoutStart();
    List<String> conditions = new ArrayList<>(terms.conditions(filters, 0));
    String first = ExtentSql.START;
    if (axis.range().start() != null) {
      String start = axis.shift(axis.bucket(TimeRange.sql(axis.range().start())), 1 - periods);
      conditions.add(fields.field(axis.field()).sql() + " >= " + start);
      first = "greatest(" + first + ", " + start + ")";
    }
    String allSeries =
        series.isEmpty()
            ? "SELECT 1"
            : "SELECT DISTINCT " + GridSql.keys(series) + " FROM " + shown;
    return """
        SELECT _cell.*, CASE WHEN count(*) OVER _window = %s THEN avg(%s) OVER _window END AS _m
        FROM (SELECT * FROM (
        %s
        ), (%s)) AS _cell
        LEFT JOIN (
        %s
        ) AS _values ON %s
        WINDOW _window AS (%sORDER BY _cell._d%s ROWS %s PRECEDING)"""
        .formatted(
            periods,
            zeroIfEmpty ? "coalesce(_values._m, 0)" : "_values._m",
            periods(first, filters, allSeries),
            allSeries,
            groups.aggregateWhere(dimensions(), terms.measure(measure) + " AS _m", conditions),
            GroupSql.sameGroup("_cell", "_values", dimensions()),
            series.isEmpty()
                ? ""
                : "PARTITION BY " + String.join(", ", GroupSql.keys("_cell", series)) + " ",
            axis.dimension(),
            periods - 1);
  }

  private String periods(String first, List<QueryFilter> filters, String allSeries) {
    String count = "(SELECT count(*) FROM (" + allSeries + "))";
    String fits = PeriodSql.fits(axis, "_from", "_limit", count, PeriodSql.GRID_MAX);
    List<String> conditions = new ArrayList<>(PeriodSql.conditions(axis, filters, fields));
    conditions.add(PeriodSql.INSTANT + " <= " + GridSql.LIMIT);
    return "SELECT DISTINCT %1$s AS _d%2$s, 'v' AS _g%2$s FROM (\nSELECT %3$s\nFROM (SELECT %4$s AS _from, _limit FROM _span)\n)%5$s"
        .formatted(
            axis.bucket(PeriodSql.INSTANT),
            axis.dimension(),
            PeriodSql.instants(axis, "_from", "_limit", PeriodSql.require(fits)),
            axis.bucket(first),
            QueryTerms.clause("WHERE", "\n  AND ", conditions));
  }

  /** Returns the query's field filters without the lower bounds of the axis. */
  private List<QueryFilter> withoutStart() {
    List<QueryFilter> filters = new ArrayList<>();
    for (List<QueryFilter> clause : QueryFilters.clauses(query.fieldFilters())) {
      QueryFilter filter = clause.getFirst();
      if (TimeRange.of(clause, axis.field(), axis.calendar()).start() == null) {
        filters.addAll(clause);
      } else if (filter.max() != null) {
        filters.add(QueryFilters.range(filter.field(), filter.operator(), null, filter.max()));
      }
    }
    return filters;
  }
}
