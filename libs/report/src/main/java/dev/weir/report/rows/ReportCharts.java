package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.QueryRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The charts that a report shows, and what each of them asks.
 *
 * @param title of the whole
 * @param note what it is narrowed to, for people; may be empty
 * @param link to the same in the browser, beginning with a slash
 * @param spec {@code charts}, {@code layout} and {@code tabs} as in a Dashboard
 * @param flow the charts stand below one another, and the layout says nothing
 * @param queries by name of chart; a text has none
 */
public record ReportCharts(
    String title,
    String note,
    String link,
    JsonNode spec,
    boolean flow,
    Map<String, QueryRequest> queries) {

  /** The same with queries that return all of their rows. */
  ReportCharts withoutRowLimits() {
    Map<String, QueryRequest> unlimited = new LinkedHashMap<>();
    queries.forEach((name, query) -> unlimited.put(name, query.withRowsMax(0)));
    return new ReportCharts(title, note, link, spec, flow, unlimited);
  }
}
