package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.GuestDisclosure;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Filter;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportCharts;
import dev.weir.report.rows.ReportView;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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

  private final DashboardLoader loader;
  private final ChartCompiler compiler;

  public DashboardChartSource(DashboardLoader loader, ChartCompiler compiler) {
    this.compiler = compiler;
    this.loader = loader;
  }

  @Override
  public ReportCharts load(Caller caller, String slug, ReportView view, ZonedDateTime asOf) {
    LoadedDashboard dashboard = loader.load(caller, slug).parsed();
    Map<String, FilterValue> requested = new LinkedHashMap<>();
    view.values()
        .forEach(
            (name, text) ->
                requested.put(
                    name, FilterText.parse(dashboard.filter(name, ErrorCode.BAD_REQUEST), text)));
    ChartDataRequest request =
        new ChartDataRequest(
            requested, asOf.toInstant().toString(), null, null, List.of(), view.grain(), null);
    return charts(caller, dashboard, request, view.output(), view.locale());
  }

  /**
   * Returns the charts of a dashboard. Relative dates such as {@code today} are resolved once, so
   * that the queries, the report's filter summary and its link to the dashboard all use the same
   * dates.
   *
   * @param request its {@code filters}, {@code crossFilters} and {@code asOf} are not null
   * @param locale a BCP 47 tag; null for the default
   */
  public ReportCharts charts(
      Caller caller,
      LoadedDashboard dashboard,
      ChartDataRequest request,
      ReportView.Output output,
      @Nullable String locale) {
    EffectiveCalendar calendar = compiler.calendar(dashboard);
    DashboardView view = compiler.view(caller, dashboard, request, calendar);
    Map<String, QueryRequest> queries = new LinkedHashMap<>();
    Map<String, WeirException> refusals = new LinkedHashMap<>();
    ObjectNode spec = JSON.createObjectNode();
    ArrayNode charts = spec.putArray("charts");
    for (Chart chart : dashboard.spec().charts()) {
      if (chart.type() == ChartType.TEXT) {
        charts.add(JSON.<ObjectNode>valueToTree(chart));
        continue;
      }
      PreparedChart prepared;
      try {
        prepared = prepare(view, chart, output);
      } catch (WeirException e) {
        if (e.code() != ErrorCode.AMBIGUOUS_FILTER) {
          throw e;
        }
        refusals.put(chart.name(), e);
        ObjectNode json = RenderedChart.toJson(chart, null, calendar);
        GuestDisclosure.redactChart(caller, json);
        charts.add(json);
        continue;
      }
      queries.put(chart.name(), prepared.request().withRowsMax(ChartQuery.rowsToRender(chart)));
      ObjectNode json =
          RenderedChart.toJson(
              chart,
              prepared.structured() == null ? null : prepared.structured().compiled(),
              calendar);
      String sql = dashboard.statements().get(chart.name());
      if (sql != null) {
        RenderedChart.addBinWidths(json, sql);
      }
      RenderedFilters.add(json, prepared, dashboard);
      addExemptions(json, chart, dashboard, view);
      GuestDisclosure.redactChart(caller, json);
      charts.add(json);
    }
    spec.set("layout", JSON.valueToTree(dashboard.spec().layout()));
    spec.set("tabs", JSON.valueToTree(dashboard.spec().tabs()));
    spec.set("calendar", JSON.valueToTree(calendar));
    spec.set("grain", JSON.valueToTree(request.grain()));
    spec.put("locale", locale);
    return new ReportCharts(
        dashboard.spec().title(),
        note(dashboard, view, request, locale),
        link(dashboard, view, request),
        spec,
        false,
        queries,
        refusals);
  }

  private static PreparedChart prepare(DashboardView view, Chart chart, ReportView.Output output) {
    return switch (output) {
      case FILE -> view.chartForFile(chart.name());
      case ROWS -> view.chartForCondition(chart.name());
      case RENDERED -> view.chart(chart.name());
    };
  }

  private static String note(
      LoadedDashboard dashboard,
      DashboardView view,
      ChartDataRequest request,
      @Nullable String locale) {
    List<String> notes = new ArrayList<>();
    for (Filter filter : dashboard.filters().values()) {
      if (view.valueOf(filter).restricts()) {
        notes.add(
            FilterText.describe(Labels.of(filter), filter.type(), view.valueOf(filter), locale));
      }
    }
    for (ChartMark selected : Objects.requireNonNull(request.crossFilters())) {
      List<SelectedValue> values = view.listValues(selected);
      notes.add(
          (selected.mark().other() != null && !selected.mark().other().isEmpty())
                  || values.stream().anyMatch(one -> one.value() == null)
              ? selected.mark().describe()
              : values.stream()
                  .map(one -> FilterText.describe(one.label(), one.type(), one.value(), locale))
                  .collect(Collectors.joining(", ")));
    }
    if (request.grain() != null
        && dashboard.spec().charts().stream()
            .anyMatch(chart -> GrainSwitch.findGrain(chart.structuredQuery()).isPresent())) {
      notes.add("by " + request.grain().name().toLowerCase(Locale.ROOT));
    }
    return String.join(" · ", notes);
  }

  private static String link(
      LoadedDashboard dashboard, DashboardView view, ChartDataRequest request) {
    StringBuilder link = new StringBuilder("/d/" + FilterText.urlEncode(dashboard.slug().text()));
    link.append("?asof=").append(FilterText.urlEncode(Objects.requireNonNull(request.asOf())));
    for (Filter filter : dashboard.filters().values()) {
      FilterValue value = view.valueOf(filter);
      if (value.restricts()
          || Objects.requireNonNull(request.filters()).containsKey(filter.name())) {
        link.append(FilterText.urlParameters(filter, value));
      }
    }
    Objects.requireNonNull(request.crossFilters())
        .forEach(selected -> link.append(FilterText.urlParameter(selected)));
    return link + GrainSwitch.urlParameter(request.grain());
  }

  /** Names in a chart's subtitle the filters of the page's summary from which it is exempt. */
  private static void addExemptions(
      ObjectNode json, Chart chart, LoadedDashboard dashboard, DashboardView view) {
    List<String> titles =
        dashboard.filters().values().stream()
            .filter(
                filter ->
                    chart.ignoreFilters().contains(filter.name())
                        && view.valueOf(filter).restricts())
            .map(Labels::of)
            .toList();
    if (!titles.isEmpty()) {
      String note = "ignores " + String.join(", ", titles);
      json.put("subtitle", chart.subtitle() == null ? note : note + " · " + chart.subtitle());
    }
  }
}
