package dev.weir.content.query;

import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryFilter;
import dev.weir.sql.SqlText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the SQL that generates the periods of a time axis, including empty ones. It generates an
 * instant for each day or hour, and filters and groups the instants as if they were rows. So a
 * filter on weekdays leaves no weekend, and a month has its year. Pure functions.
 */
final class PeriodSql {
  /** The generated instant. */
  static final String INSTANT = "_instant";

  /** The most cells, periods times series, and the most instants that a statement generates. */
  static final int GRID_MAX = 100_000;

  private PeriodSql() {}

  /**
   * Returns the condition that the periods of a span, times the series, are within a limit.
   *
   * @param low the start of the first period
   * @param high the last instant
   */
  static String fits(TimeAxis axis, String low, String high, String series, int cellsMax) {
    return "(%1$s <= %2$s AND (%3$s / %4$s + 2) * %5$s <= %6$s)"
        .formatted(
            steps(axis, low, high),
            GRID_MAX,
            seconds(low, high),
            axis.length().toSeconds(),
            series,
            cellsMax);
  }

  /**
   * Returns the select item that generates {@link #INSTANT} from {@code low} to shortly after
   * {@code high}.
   *
   * @param enabled a condition; unless it holds, nothing is generated
   */
  static String instants(TimeAxis axis, String low, String high, String enabled) {
    return "%s + unnest(range(CASE WHEN %s THEN CAST(%s AS BIGINT) ELSE 0 END)) * INTERVAL '1 %s' AS %s"
        .formatted(low, enabled, steps(axis, low, high), isHourly(axis) ? "hour" : "day", INSTANT);
  }

  /** Returns the conditions on {@link #INSTANT} of the filters that concern only the axis. */
  static List<String> conditions(TimeAxis axis, List<QueryFilter> filters, SourceSql fields) {
    List<QueryFilter> decidable =
        QueryFilters.clauses(filters).stream()
            .filter(
                clause ->
                    clause.stream()
                        .allMatch(
                            filter -> axis.isOn(filter.field()) && resolves(axis, filter.grain())))
            .flatMap(List::stream)
            .toList();
    return QueryFilters.conditions(decidable, filter -> fields.condition(filter, INSTANT));
  }

  /** Returns whether the instants are close enough to reach every bucket of a grain. */
  static boolean resolves(TimeAxis axis, @Nullable Grain grain) {
    return isHourly(axis) || (grain != Grain.HOUR && grain != Grain.HOUR_OF_DAY);
  }

  /**
   * Returns a condition that is true if {@code fits} is, and otherwise fails the statement by
   * casting the explanation. Unlike {@code error()}, a cast leaves the result cacheable.
   */
  static String require(String fits) {
    return "CAST(CASE WHEN NOT %s THEN %s ELSE 'true' END AS BOOLEAN)"
        .formatted(
            fits, SqlText.string(QueryCompiler.GRID_TOO_LARGE + ". " + QueryCompiler.GRID_HINT));
  }

  private static String steps(TimeAxis axis, String low, String high) {
    return "%s / %s + 2".formatted(seconds(low, high), isHourly(axis) ? 3600 : 86_400);
  }

  private static String seconds(String low, String high) {
    return "(epoch(" + high + ") - epoch(" + low + "))";
  }

  private static boolean isHourly(TimeAxis axis) {
    return axis.grain() == Grain.HOUR;
  }
}
