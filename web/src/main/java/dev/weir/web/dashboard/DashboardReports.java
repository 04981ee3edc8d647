package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportCharts;
import dev.weir.web.api.ChartDataRequest;
import dev.weir.web.api.FilterValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Dashboards as reports show them: every chart with the query that the page would send. */
final class DashboardReports implements ChartSource {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String BETWEEN = "..";

  private final DashboardLibrary library;

  DashboardReports(DashboardLibrary library) {
    this.library = library;
  }

  @Override
  public ReportCharts load(Caller caller, String slug, Map<String, String> filters, Instant asOf) {
    LoadedDashboard dashboard = library.load(caller, slug).parsed();
    Map<String, FilterValue> values = new LinkedHashMap<>();
    List<String> notes = new ArrayList<>();
    StringBuilder link = new StringBuilder("/d/" + step(slug) + "?asof=" + step(asOf.toString()));
    filters.forEach(
        (name, text) -> {
          Filter filter = dashboard.filter(name, ErrorCode.BAD_REQUEST);
          values.put(name, value(filter, text));
          notes.add((filter.title() == null ? name : filter.title()) + ": " + text);
          for (String part :
              filter.type() == FilterType.VALUES ? text.split(",") : new String[] {text}) {
            link.append("&f.").append(step(name)).append('=').append(step(part.strip()));
          }
        });
    Map<String, QueryRequest> queries = new LinkedHashMap<>();
    for (String chart : dashboard.statements().keySet()) {
      int rowsMax = ChartQuery.rowsToRender(dashboard.chart(chart));
      ChartDataRequest request = new ChartDataRequest(values, asOf.toString(), null, rowsMax);
      queries.put(chart, ChartQuery.of(caller, dashboard, chart, request));
    }
    ObjectNode spec = JSON.createObjectNode();
    spec.set("charts", JSON.valueToTree(dashboard.spec().charts()));
    spec.set("layout", JSON.valueToTree(dashboard.spec().layout()));
    spec.set("tabs", JSON.valueToTree(dashboard.spec().tabs()));
    return new ReportCharts(
        dashboard.spec().title(), String.join(" · ", notes), link.toString(), spec, false, queries);
  }

  /** {@code ORD,JFK}, or {@code 10..20} with either end left out. */
  private static FilterValue value(Filter filter, String text) {
    if (filter.type() == FilterType.VALUES) {
      List<Object> values = new ArrayList<>();
      for (String value : text.split(",")) {
        values.add(value.strip());
      }
      return new FilterValue(List.copyOf(values), null, null);
    }
    int at = text.indexOf(BETWEEN);
    String min = at < 0 ? text : text.substring(0, at);
    String max = at < 0 ? text : text.substring(at + BETWEEN.length());
    return new FilterValue(
        null, min.isBlank() ? null : min.strip(), max.isBlank() ? null : max.strip());
  }

  private static String step(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
