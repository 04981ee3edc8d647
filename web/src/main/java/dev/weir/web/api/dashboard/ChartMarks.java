package dev.weir.web.api.dashboard;

import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.sqlchart.SqlChartQuery;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the marks of a chart with hand-written SQL support. It names no table or source
 * column, so guests may see it.
 *
 * @param columns the result columns by which a mark can filter other charts
 * @param noRows the reason why a mark's rows cannot be selected; null if they can
 * @param noQuery the reason why the query cannot be grouped differently; null if it can
 */
public record ChartMarks(
    List<MarkColumn> columns, @Nullable String noRows, @Nullable String noQuery) {
  /** Analyzes the charts of a dashboard that have SQL, by chart name. */
  public static Map<String, ChartMarks> of(LoadedDashboard dashboard) {
    Map<String, ChartMarks> charts = new LinkedHashMap<>();
    dashboard.statements().forEach((chart, sql) -> charts.put(chart, of(SqlChartQuery.of(sql))));
    return charts;
  }

  /** Describes one analyzed statement. */
  public static ChartMarks of(SqlChartQuery analysis) {
    return new ChartMarks(
        analysis.dimensions().stream()
            .map(one -> new MarkColumn(one.columnName(), one.grain(), one.binWidth()))
            .toList(),
        analysis.noRows(),
        analysis.noQuery());
  }
}
