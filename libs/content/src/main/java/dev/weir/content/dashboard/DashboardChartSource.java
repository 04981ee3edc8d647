package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.RelativeDay;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportCharts;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Loads a dashboard's charts for a report, with the same queries that the dashboard page would
 * send.
 */
public final class DashboardChartSource implements ChartSource {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final DashboardLoader loader;
  private final ChartCompiler compiler;

  public DashboardChartSource(DashboardLoader loader, ChartCompiler compiler) {
    this.compiler = compiler;
    this.loader = loader;
  }

  @Override
  public ReportCharts load(
      Caller caller, String slug, Map<String, String> filters, ZonedDateTime asOf) {
    return load(caller, slug, filters, asOf, DashboardView::chart);
  }

  @Override
  public ReportCharts loadForFile(
      Caller caller, String slug, Map<String, String> filters, ZonedDateTime asOf) {
    return load(caller, slug, filters, asOf, DashboardView::chartForFile);
  }

  private ReportCharts load(
      Caller caller,
      String slug,
      Map<String, String> filters,
      ZonedDateTime asOf,
      BiFunction<DashboardView, String, PreparedChart> prepare) {
    LoadedDashboard dashboard = loader.load(caller, slug).parsed();
    Map<String, FilterValue> requested = new LinkedHashMap<>();
    filters.forEach(
        (name, text) ->
            requested.put(
                name, FilterText.parse(dashboard.filter(name, ErrorCode.BAD_REQUEST), text)));
    return charts(caller, dashboard, requested, List.of(), asOf, prepare);
  }

  /**
   * Returns the charts of a dashboard with the given filter values; other filters use their
   * defaults. Relative dates such as {@code today} are resolved once, so that the queries, the
   * report's filter summary and its link to the dashboard all use the same dates.
   */
  public ReportCharts charts(
      Caller caller,
      LoadedDashboard dashboard,
      Map<String, FilterValue> requested,
      List<ChartMark> crossFilters,
      ZonedDateTime asOf) {
    return charts(caller, dashboard, requested, crossFilters, asOf, DashboardView::chart);
  }

  private ReportCharts charts(
      Caller caller,
      LoadedDashboard dashboard,
      Map<String, FilterValue> requested,
      List<ChartMark> crossFilters,
      ZonedDateTime asOf,
      BiFunction<DashboardView, String, PreparedChart> prepare) {
    requested.keySet().forEach(name -> dashboard.filter(name, ErrorCode.BAD_REQUEST));
    String instant = asOf.toInstant().toString();
    Map<String, FilterValue> values = new LinkedHashMap<>();
    List<String> notes = new ArrayList<>();
    StringBuilder link =
        new StringBuilder(
            "/d/"
                + FilterText.urlEncode(dashboard.slug().text())
                + "?asof="
                + FilterText.urlEncode(instant));
    for (Filter filter : dashboard.filters().values()) {
      FilterValue chosen =
          Objects.requireNonNullElse(requested.get(filter.name()), FilterValues.initial(filter));
      FilterValue value = withFixedDates(filter, chosen, asOf.toLocalDate());
      values.put(filter.name(), value);
      if (value.restricts()) {
        notes.add(FilterText.describe(filter, value));
      }
      if (value.restricts() || requested.containsKey(filter.name())) {
        link.append(FilterText.urlParameters(filter, value));
      }
    }
    Map<String, QueryRequest> queries = new LinkedHashMap<>();
    DashboardView view =
        compiler.view(
            caller,
            dashboard,
            new ChartDataRequest(values, instant, null, null, crossFilters),
            EffectiveCalendar.iso(asOf.getZone()));
    for (ChartMark selected : crossFilters) {
      notes.add(selected.mark().describe());
      link.append(FilterText.urlParameter(selected));
    }
    ObjectNode spec = JSON.createObjectNode();
    ArrayNode charts = spec.putArray("charts");
    for (Chart chart : dashboard.spec().charts()) {
      ObjectNode json = JSON.valueToTree(chart);
      charts.add(json);
      if (chart.type() != ChartType.TEXT) {
        PreparedChart prepared = prepare.apply(view, chart.name());
        queries.put(chart.name(), prepared.request().withRowsMax(ChartQuery.rowsToRender(chart)));
        addExemptions(json, chart, dashboard, values);
        if (prepared.structured() != null) {
          json.set("formats", JSON.valueToTree(prepared.structured().compiled().formats()));
        }
      }
    }
    spec.set("layout", JSON.valueToTree(dashboard.spec().layout()));
    spec.set("tabs", JSON.valueToTree(dashboard.spec().tabs()));
    return new ReportCharts(
        dashboard.spec().title(), String.join(" · ", notes), link.toString(), spec, false, queries);
  }

  /** Names in a chart's subtitle the filters of the page's summary from which it is exempt. */
  private static void addExemptions(
      ObjectNode json, Chart chart, LoadedDashboard dashboard, Map<String, FilterValue> values) {
    List<String> titles =
        dashboard.filters().values().stream()
            .filter(
                filter ->
                    chart.ignoreFilters().contains(filter.name())
                        && values.get(filter.name()).restricts())
            .map(FilterValues::title)
            .toList();
    if (!titles.isEmpty()) {
      String note = "ignores " + String.join(", ", titles);
      json.put("subtitle", chart.subtitle() == null ? note : note + " · " + chart.subtitle());
    }
  }

  private static FilterValue withFixedDates(Filter filter, FilterValue value, LocalDate today) {
    return filter.type() == FilterType.DATE_RANGE
        ? new FilterValue(
            value.values(), fixed(value.min(), today), fixed(value.max(), today), value.exclude())
        : value;
  }

  private static @Nullable Object fixed(@Nullable Object bound, LocalDate today) {
    return bound instanceof String text
        ? RelativeDay.parse(text.strip(), QueryCalendar.iso(today))
            .map(LocalDate::toString)
            .orElse(text)
        : bound;
  }
}
