package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.OutputAccess;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The data of a report as seen by one user. Equal instances render identically.
 *
 * @param title the report title
 * @param note summary of the applied filters and the data's timestamp
 * @param link path of the same content in the web UI, starting with a slash
 * @param spec see {@link ReportCharts#spec}
 * @param flow see {@link ReportCharts#flow}
 * @param charts results by chart name, in display order
 * @param tables the tables that were read, as {@code namespace.table}
 * @param zone time zone in which the queries ran and TIMESTAMPTZ values are shown
 * @param access the permissions under which the rows were read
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

  /** Starts the last part of a note. */
  static final String TIMESTAMP_PREFIX = "data as of ";

  /** Creates report data that will not be stored and therefore needs no access check. */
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

  /** Returns a copy whose note does not say when the data was read. */
  public ReportRows withoutTimestamp() {
    int start = note.lastIndexOf(TIMESTAMP_PREFIX);
    String rest = start < 0 ? note : note.substring(0, start);
    return new ReportRows(title, rest, link, spec, flow, charts, tables, zone, access);
  }

  /** Returns a copy without the columns that mark incomplete periods for the chart script. */
  public ReportRows withoutDisplayColumn() {
    Map<String, ChartRows> plain = new LinkedHashMap<>(charts);
    plain.replaceAll(
        (name, chart) -> chart.withoutLastColumn("_begins").withoutLastColumn("_incomplete"));
    return new ReportRows(title, note, link, spec, flow, plain, tables, zone, access);
  }

  /** Returns one message per failed chart. */
  public List<String> failureNotices() {
    return charts.entrySet().stream()
        .filter(chart -> chart.getValue().error() != null)
        .map(chart -> chart.getKey() + " failed: " + chart.getValue().error())
        .toList();
  }

  /** Returns the number of failed charts. */
  public long failures() {
    return charts.values().stream().filter(chart -> chart.error() != null).count();
  }
}
