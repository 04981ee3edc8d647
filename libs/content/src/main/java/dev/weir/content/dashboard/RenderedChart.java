package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.sqlchart.SqlChartQuery;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.query.QueryDimension;
import org.jspecify.annotations.Nullable;

/** Describes a chart for the script that renders reports. Pure functions. */
public final class RenderedChart {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private RenderedChart() {}

  /**
   * Returns the web UI's {@code RenderSpec} of a chart.
   *
   * @param compiled null for a chart without a structured query, whose SQL knows only the time zone
   *     of the calendar
   */
  public static ObjectNode toJson(
      Chart chart, @Nullable CompiledQuery compiled, EffectiveCalendar calendar) {
    ObjectNode json = JSON.valueToTree(chart);
    if (compiled == null) {
      return json.set("calendar", JSON.valueToTree(EffectiveCalendar.iso(calendar.zone())));
    }
    json.set("calendar", JSON.valueToTree(calendar));
    json.set("formats", JSON.valueToTree(compiled.formats()));
    json.set("titles", JSON.valueToTree(compiled.titles()));
    json.set("notices", JSON.valueToTree(compiled.notices()));
    json.set("comparedRanges", JSON.valueToTree(compiled.comparedRanges()));
    return json.set("additive", JSON.valueToTree(compiled.additive()));
  }

  /** Adds the bin widths of hand-written SQL, so that a histogram looks as it does on the page. */
  static void addBinWidths(ObjectNode chart, String sql) {
    ArrayNode columns = chart.putArray("tracedColumns");
    for (QueryDimension dimension : SqlChartQuery.of(sql).dimensions()) {
      columns.addObject().put("name", dimension.columnName()).put("binWidth", dimension.binWidth());
    }
  }
}
