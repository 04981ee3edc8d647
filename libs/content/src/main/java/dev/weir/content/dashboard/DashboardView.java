package dev.weir.content.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.JsonRows;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableFilters;
import dev.weir.content.query.TableName;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.TableFilter;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.query.StructuredQuery;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A dashboard under the filters and cross-filters of one request. Its methods throw {@link
 * WeirException}: RESOURCE_NOT_FOUND for an unknown chart or model, and BAD_REQUEST for an invalid
 * query, filter or mark. Not thread-safe.
 */
public final class DashboardView {
  private static final int CROSS_FILTERS_MAX = 10;

  private final SourceResolver sources;
  private final QueryGateway gateway;
  private final Caller caller;
  private final LoadedDashboard dashboard;
  private final @Nullable ChartDataRequest request;
  private final ZoneId zone;
  private final QueryCalendar calendar;
  private final ModelDisclosure disclosure;
  private final List<ChartConditions.Selection> selections = new ArrayList<>();

  private enum Output {
    CHART,
    FILE,
    SELF_CONTAINED
  }

  DashboardView(
      SourceResolver sources,
      QueryGateway gateway,
      Caller caller,
      LoadedDashboard dashboard,
      @Nullable ChartDataRequest request,
      EffectiveCalendar effective) {
    this.sources = sources;
    this.gateway = gateway;
    this.caller = caller;
    this.dashboard = dashboard;
    this.request = request;
    this.zone = effective.zone();
    Instant asOf = ChartQuery.asOf(request == null ? null : request.asOf());
    this.calendar = Calendars.at(effective, asOf == null ? Instant.now() : asOf);
    this.disclosure = new ModelDisclosure(sources, caller, calendar);
    List<ChartMark> marks =
        request == null || request.crossFilters() == null ? List.of() : request.crossFilters();
    requireAtMost(marks, CROSS_FILTERS_MAX, "crossFilters");
    // Each mark is resolved under the marks before it, which is how the user saw its chart.
    marks.forEach(mark -> selections.add(select(mark)));
  }

  /** Returns the query of a chart. */
  public PreparedChart chart(String name) {
    return prepare(dashboard.chart(name), Output.CHART);
  }

  /** Like {@link #chart}, with labels in the cells of totals and of "Other". */
  public PreparedChart chartForFile(String name) {
    return prepare(dashboard.chart(name), Output.FILE);
  }

  /** Returns the source that the marks of a chart refer to, as far as the caller may see it. */
  public QuerySource source(String name) {
    return disclosure.visiblePart(wholeSource(name), markedQuery(dashboard.chart(name)));
  }

  private QuerySource wholeSource(String name) {
    return sources.load(dashboard, markedQuery(dashboard.chart(name)));
  }

  /**
   * Returns the query of a drill-down.
   *
   * @param selfContained whether the dashboard's filters become conditions of the structured query
   *     wherever possible
   */
  public PreparedChart drill(String name, DrillRequest drill, boolean selfContained) {
    return drill(name, drill, selfContained ? Output.SELF_CONTAINED : Output.CHART);
  }

  private PreparedChart drill(String name, DrillRequest drill, Output output) {
    Chart chart = dashboard.chart(name);
    SqlMarks.requireExact(dashboard, chart, drill);
    QuerySource whole = wholeSource(name);
    StructuredQuery query = markedQuery(chart);
    // The dashboard's conditions may need further fields and joins of the model.
    QuerySource source =
        disclosure.visiblePart(
            whole, filter(query, whole, conditions(chart, whole), output).query());
    query = Drills.query(query, drill, marked -> marks(chart, source, marked));
    PreparedChart prepared = prepare(chart, query, source, output);
    boolean limited = request != null && request.rowsMax() != null;
    return limited
        ? prepared
        : new PreparedChart(
            prepared.request().withRowsMax(ChartQuery.ROWS_DEFAULT),
            prepared.structured(),
            prepared.filterTables(),
            prepared.crossFilterTables(),
            prepared.unusableCrossFilters());
  }

  /** Returns the query of a drill-down, with labels in the cells of "Other". */
  public PreparedChart drillForFile(String name, DrillRequest drill) {
    return drill(name, drill, Output.FILE);
  }

  /** Returns the structured query that the marks of a chart refer to. */
  private StructuredQuery markedQuery(Chart chart) {
    return chart.structuredQuery() == null
        ? SqlMarks.query(dashboard, chart)
        : chart.structuredQuery();
  }

  private ChartConditions.Selection select(@Nullable ChartMark mark) {
    if (mark == null || mark.chart() == null || mark.mark() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "A cross-filter must have both 'chart' and 'mark'.", null);
    }
    Chart chart = dashboard.chart(mark.chart());
    StructuredQuery query = markedQuery(chart);
    // The mark of a chart with SQL needs no compilation, so it also works on a Trino cluster.
    QuerySource source =
        chart.structuredQuery() == null
            ? QuerySource.ofTable(TableName.of(query.table(), dashboard.spec().namespace()))
            : wholeSource(mark.chart());
    return new ChartConditions.Selection(
        chart.name(), source, marks(chart, source, query).conditions(mark.mark()));
  }

  private Marks marks(Chart chart, QuerySource source, StructuredQuery query) {
    return new Marks(
        query,
        ranking -> {
          QueryRequest lookup =
              prepare(chart, ranking, source, Output.CHART)
                  .request()
                  .withRowsMax(ChartQuery.ROWS_DEFAULT);
          List<@Nullable String> values = new ArrayList<>();
          JsonRows.read(gateway, lookup).forEach(row -> values.add(JsonRows.text(row.path(0))));
          return values;
        });
  }

  private PreparedChart prepare(Chart chart, Output output) {
    StructuredQuery query = chart.structuredQuery();
    if (query != null) {
      return prepare(chart, query, sources.load(dashboard, query), output);
    }
    String statement = dashboard.statements().get(chart.name());
    if (statement == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The chart '" + chart.name() + "' is a text chart and has no rows.",
          "Read the chart's 'text' field from the dashboard.");
    }
    ChartConditions conditions = conditions(chart, null);
    return conditions.prepared(request(chart, statement, conditions.tableFilters()), null);
  }

  private PreparedChart prepare(
      Chart chart, StructuredQuery query, QuerySource source, Output output) {
    ChartConditions conditions = conditions(chart, source);
    TableFilters.Filtered filtered = filter(query, source, conditions, output);
    CompiledQuery compiled =
        disclosure.compile(
            source,
            () ->
                output == Output.FILE
                    ? QueryCompiler.compileForFile(filtered.query(), source, calendar)
                    : QueryCompiler.compile(filtered.query(), source, calendar));
    return conditions.prepared(
        request(chart, compiled.sql(), filtered.filters()),
        new PreparedChart.Structured(filtered.query(), source, compiled));
  }

  private TableFilters.Filtered filter(
      StructuredQuery query, QuerySource source, ChartConditions conditions, Output output) {
    return TableFilters.apply(
        query.withFilters(conditions.fieldFilters()),
        source,
        conditions.tableFilters(),
        dashboard.spec().namespace(),
        output == Output.SELF_CONTAINED);
  }

  /** Collects all conditions of the dashboard on a chart. */
  private ChartConditions conditions(Chart chart, @Nullable QuerySource source) {
    // A drill into a chart with SQL gets only the conditions that reached the chart itself.
    QuerySource own = chart.structuredQuery() == null ? null : source;
    ChartConditions conditions =
        new ChartConditions(own, AppliedFilters.of(dashboard, chart, request, own, this::model));
    selections.stream()
        .filter(selection -> !selection.chart().equals(chart.name()))
        .forEach(conditions::add);
    return conditions;
  }

  private QuerySource model(String name) {
    return sources.loadModel(dashboard, name).parsed();
  }

  private QueryRequest request(Chart chart, String sql, List<TableFilter> filters) {
    String model = chart.structuredQuery() == null ? null : chart.structuredQuery().model();
    QueryRequest query =
        ChartQuery.of(
            sources.reader(caller, dashboard, model), dashboard, chart, request, sql, filters);
    return zone.equals(query.timeZone()) ? query : query.withTimeZone(zone);
  }

  private static void requireAtMost(List<?> list, int max, String field) {
    if (list.size() > max) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + field + "' has more than " + max + " entries.",
          "Remove some of them.");
    }
  }
}
