package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QuerySource;
import dev.weir.content.sqlchart.ColumnRole;
import dev.weir.content.sqlchart.SqlChartQuery;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Decides which actions the marks of a chart with hand-written SQL support. Pure functions. */
final class SqlMarks {
  private SqlMarks() {}

  /**
   * Returns the structured query that the chart's marks stand for.
   *
   * @throws WeirException BAD_REQUEST if its SQL does not determine one
   */
  static StructuredQuery query(LoadedDashboard dashboard, Chart chart) {
    SqlChartQuery analysis = analyze(dashboard, chart);
    if (analysis.query() == null) {
      throw unavailable(Objects.requireNonNull(analysis.noRows()));
    }
    return analysis.query();
  }

  /**
   * Checks that a drill selects exactly the rows of its mark. Any chart may be passed.
   *
   * @throws WeirException BAD_REQUEST
   */
  static void requireExact(LoadedDashboard dashboard, Chart chart, DrillRequest drill) {
    if (chart.structuredQuery() != null) {
      return;
    }
    SqlChartQuery analysis = analyze(dashboard, chart);
    List<DrillStep> steps =
        drill.steps() == null
            ? List.of()
            : drill.steps().stream().filter(Objects::nonNull).toList();
    boolean onlyRows =
        Boolean.TRUE.equals(drill.rows()) && steps.stream().allMatch(step -> step.by() == null);
    String reason = onlyRows ? analysis.noRows() : analysis.noQuery();
    if (reason != null) {
      throw unavailable(reason);
    }
    // HAVING and LIMIT drop whole groups, so only the rows of a single group are known.
    Map<String, ?> named =
        steps.isEmpty()
                || steps.getFirst().mark() == null
                || steps.getFirst().mark().values() == null
            ? Map.of()
            : steps.getFirst().mark().values();
    for (QueryDimension dimension : analysis.dimensions()) {
      if (named.keySet().stream().noneMatch(dimension.columnName()::equalsIgnoreCase)) {
        throw unavailable(
            "The mark has no value for '"
                + dimension.columnName()
                + "', by which the chart's SQL groups.");
      }
    }
  }

  /** Converts a cross-filter to conditions, separately for each role that its columns have. */
  static List<ChartConditions.Selection> select(
      LoadedDashboard dashboard, Chart chart, QuerySource source, Marks marks, Mark mark) {
    List<QueryFilter> all = marks.conditions(mark);
    Map<String, ColumnRole> roles =
        chart.structuredQuery() == null ? analyze(dashboard, chart).roles() : Map.of();
    if (roles.isEmpty() || mark.values() == null) {
      return List.of(new ChartConditions.Selection(chart.name(), source, all, null));
    }
    return mark.values().entrySet().stream()
        .map(
            cell ->
                new ChartConditions.Selection(
                    chart.name(),
                    source,
                    marks.conditions(
                        new Mark(Collections.singletonMap(cell.getKey(), cell.getValue()), null)),
                    roles.get(cell.getKey().toLowerCase(Locale.ROOT))))
        .toList();
  }

  private static SqlChartQuery analyze(LoadedDashboard dashboard, Chart chart) {
    return SqlChartQuery.of(dashboard.statements().getOrDefault(chart.name(), ""));
  }

  private static WeirException unavailable(String reason) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        reason,
        "Rebuild the chart in the chart builder to explore all of its marks.");
  }
}
