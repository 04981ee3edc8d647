package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportCharts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads a dashboard's charts for a report, with the same queries that the dashboard page would
 * send.
 */
public final class DashboardChartSource implements ChartSource {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final String RANGE_SEPARATOR = "..";

  private final DashboardLoader loader;

  public DashboardChartSource(DashboardLoader loader) {
    this.loader = loader;
  }

  @Override
  public ReportCharts load(
      Caller caller, String slug, Map<String, String> filters, ZonedDateTime asOf) {
    LoadedDashboard dashboard = loader.load(caller, slug).parsed();
    Map<String, FilterValue> requested = new LinkedHashMap<>();
    filters.forEach(
        (name, text) ->
            requested.put(name, parseValue(dashboard.filter(name, ErrorCode.BAD_REQUEST), text)));
    return charts(caller, dashboard, requested, asOf);
  }

  /**
   * Returns the charts of a dashboard with the given filter values; other filters use their
   * defaults. Relative dates such as {@code today} are resolved once, so that the queries, the
   * report's filter summary and its link to the dashboard all use the same dates.
   */
  public static ReportCharts charts(
      Caller caller,
      LoadedDashboard dashboard,
      Map<String, FilterValue> requested,
      ZonedDateTime asOf) {
    requested.keySet().forEach(name -> dashboard.filter(name, ErrorCode.BAD_REQUEST));
    String instant = asOf.toInstant().toString();
    Map<String, FilterValue> values = new LinkedHashMap<>();
    List<String> notes = new ArrayList<>();
    StringBuilder link =
        new StringBuilder(
            "/d/" + urlEncode(dashboard.slug().text()) + "?asof=" + urlEncode(instant));
    for (Filter filter : dashboard.filters().values()) {
      FilterValue chosen =
          Objects.requireNonNullElse(requested.get(filter.name()), FilterValues.initial(filter));
      FilterValue value = withFixedDates(filter, chosen, asOf.toLocalDate());
      values.put(filter.name(), value);
      List<String> parts = linkValues(filter, value);
      if (!parts.isEmpty()) {
        notes.add(
            Objects.requireNonNullElse(filter.title(), filter.name()) + ": " + text(filter, value));
      } else if (requested.containsKey(filter.name())) {
        // Put an empty value in the link. Without it, the dashboard page would apply the filter's
        // default instead of no restriction.
        parts = List.of("");
      }
      parts.forEach(
          part -> link.append("&f.").append(urlEncode(filter.name()) + "=" + urlEncode(part)));
    }
    Map<String, QueryRequest> queries = new LinkedHashMap<>();
    for (String chart : dashboard.statements().keySet()) {
      int rowsMax = ChartQuery.rowsToRender(dashboard.chart(chart));
      ChartDataRequest request = new ChartDataRequest(values, instant, null, rowsMax);
      queries.put(
          chart, ChartQuery.of(caller, dashboard, chart, request).withTimeZone(asOf.getZone()));
    }
    ObjectNode spec = JSON.createObjectNode();
    spec.set("charts", JSON.valueToTree(dashboard.spec().charts()));
    spec.set("layout", JSON.valueToTree(dashboard.spec().layout()));
    spec.set("tabs", JSON.valueToTree(dashboard.spec().tabs()));
    return new ReportCharts(
        dashboard.spec().title(), String.join(" · ", notes), link.toString(), spec, false, queries);
  }

  private static FilterValue withFixedDates(Filter filter, FilterValue value, LocalDate today) {
    return filter.type() == FilterType.DATE_RANGE
        ? new FilterValue(value.values(), fixed(value.min(), today), fixed(value.max(), today))
        : value;
  }

  private static @Nullable Object fixed(@Nullable Object bound, LocalDate today) {
    return bound instanceof String text
        ? RelativeDay.parse(text.strip(), today).map(LocalDate::toString).orElse(text)
        : bound;
  }

  /**
   * Encodes a filter value as the web UI's {@code urlState.ts} does. Returns an empty list if the
   * value is unrestricted.
   */
  private static List<String> linkValues(Filter filter, FilterValue value) {
    if (filter.type() != FilterType.VALUES) {
      return value.min() == null && value.max() == null ? List.of() : List.of(text(filter, value));
    }
    return value.values() == null
        ? List.of()
        : value.values().stream().map(DashboardChartSource::linkValue).toList();
  }

  private static String linkValue(@Nullable Object value) {
    if (value == null) {
      return "\\N";
    }
    String text = value.toString();
    if (text.isEmpty()) {
      return "\\0";
    }
    return text.startsWith("\\") ? "\\=" + text : text;
  }

  private static String text(Filter filter, FilterValue value) {
    return filter.type() == FilterType.VALUES && value.values() != null
        ? value.values().stream().map(String::valueOf).collect(Collectors.joining(","))
        : Objects.toString(value.min(), "") + RANGE_SEPARATOR + Objects.toString(value.max(), "");
  }

  /**
   * Parses a list such as {@code ORD,JFK}, or a range such as {@code 10..20} in which either bound
   * is optional.
   */
  private static FilterValue parseValue(Filter filter, String text) {
    if (filter.type() == FilterType.VALUES) {
      List<Object> values = new ArrayList<>();
      for (String value : text.split(",")) {
        values.add(value.strip());
      }
      return new FilterValue(List.copyOf(values), null, null);
    }
    int at = text.indexOf(RANGE_SEPARATOR);
    String min = at < 0 ? text : text.substring(0, at);
    String max = at < 0 ? text : text.substring(at + RANGE_SEPARATOR.length());
    return new FilterValue(
        null, min.isBlank() ? null : min.strip(), max.isBlank() ? null : max.strip());
  }

  private static String urlEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
