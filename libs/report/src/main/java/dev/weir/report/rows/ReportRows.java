package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.OutputAccess;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * What a report shows to one person. Equal when it looks the same.
 *
 * @param title of the whole
 * @param note what it is narrowed to, and of when it is
 * @param link to the same in the browser, beginning with a slash
 * @param spec as {@link ReportCharts#spec}
 * @param flow as {@link ReportCharts#flow}
 * @param charts by name, in order
 * @param tables whose rows they show, {@code namespace.table}
 * @param zone in which the queries ran and TIMESTAMPTZ values are shown
 * @param access the permissions behind the rows
 */
public record ReportRows(
    String title,
    String note,
    String link,
    JsonNode spec,
    boolean flow,
    Map<String, ChartRows> charts,
    List<String> tables,
    ZoneId zone,
    OutputAccess access) {
  /** Rows that are not stored. */
  public ReportRows(
      String title,
      String note,
      String link,
      JsonNode spec,
      boolean flow,
      Map<String, ChartRows> charts,
      List<String> tables,
      ZoneId zone) {
    this(title, note, link, spec, flow, charts, tables, zone, OutputAccess.PUBLIC);
  }

  /** A sentence for each chart that has failed. */
  public List<String> failureNotices() {
    return charts.entrySet().stream()
        .filter(chart -> chart.getValue().error() != null)
        .map(chart -> chart.getKey() + " has failed: " + chart.getValue().error())
        .toList();
  }

  /** How many charts have failed. */
  public long failures() {
    return charts.values().stream().filter(chart -> chart.error() != null).count();
  }
}
