package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.QueryRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The charts of a report and their queries.
 *
 * @param title the report title
 * @param note human-readable summary of the applied filters; may be empty
 * @param link path of the same content in the web UI, starting with a slash
 * @param spec {@code charts}, {@code layout} and {@code tabs} as in a Dashboard
 * @param flow whether the charts are stacked vertically, ignoring the layout
 * @param queries queries by chart name; text charts have no entry
 */
public record ReportCharts(
    String title,
    String note,
    String link,
    JsonNode spec,
    boolean flow,
    Map<String, QueryRequest> queries) {

  /** Returns a copy whose queries have no row limit. */
  ReportCharts withoutRowLimits() {
    Map<String, QueryRequest> unlimited = new LinkedHashMap<>();
    queries.forEach((name, query) -> unlimited.put(name, query.withRowsMax(0)));
    return new ReportCharts(title, note, link, spec, flow, unlimited);
  }
}
