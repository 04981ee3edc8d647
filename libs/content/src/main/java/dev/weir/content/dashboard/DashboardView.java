package dev.weir.content.dashboard;

import dev.weir.access.GuestDisclosure;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.JsonRows;
import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.ResultOptions;
import dev.weir.content.query.TableFilters;
import dev.weir.content.query.TableName;
import dev.weir.content.sqlchart.SqlChartQuery;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dashboard under the filters and cross-filters of one request. Its methods throw {@link
 * WeirException}: RESOURCE_NOT_FOUND for an unknown chart or model, BAD_REQUEST for an invalid
 * query, filter or mark, and AMBIGUOUS_FILTER. Not thread-safe.
 */
public final class DashboardView {
  private static final int CROSS_FILTERS_MAX = 10;

  private final SourceResolver sources;
  private final QueryGateway gateway;
  private final Caller caller;
  private final LoadedDashboard dashboard;
  private final ChartDataRequest request;
  private final ZoneId zone;
  private final QueryCalendar calendar;
  private final ModelDisclosure disclosure;
  private final List<ChartConditions.Selection> selections = new ArrayList<>();

  private enum Output {
    CHART,
    CONDITION,
    DRILL,
    /** Rows that the server itself reads. */
    LOOKUP,
    FILE,
    DOWNLOAD,
    SELF_CONTAINED
  }

  DashboardView(
      SourceResolver sources,
      QueryGateway gateway,
      Caller caller,
      LoadedDashboard dashboard,
      @Nullable ChartDataRequest given,
      EffectiveCalendar effective) {
    this.sources = sources;
    this.gateway = gateway;
    this.caller = caller;
    this.dashboard = dashboard;
    ChartDataRequest requested = Objects.requireNonNullElse(given, ChartDataRequest.DEFAULTS);
    GrainSwitch.require(requested.grain());
    ResultOptions.requireMarking(requested.markIncomplete());
    this.zone = effective.zone();
    Instant asOf = ChartQuery.asOf(requested.asOf());
    this.calendar = Calendars.at(effective, asOf == null ? Instant.now() : asOf);
    this.request = requested.withFilters(filterValues(requested));
    this.disclosure = new ModelDisclosure(sources, caller, calendar);
    List<ChartMark> marks = Objects.requireNonNullElse(request.crossFilters(), List.of());
    requireAtMost(marks, CROSS_FILTERS_MAX, "crossFilters");
    // Each mark is resolved under the marks before it, which is how the user saw its chart.
    marks.forEach(mark -> selections.addAll(select(mark)));
  }

  private Map<String, FilterValue> filterValues(ChartDataRequest requested) {
    Map<String, FilterValue> given = Objects.requireNonNullElse(requested.filters(), Map.of());
    given.keySet().forEach(name -> dashboard.filter(name, ErrorCode.BAD_REQUEST));
    Map<String, FilterValue> values = new LinkedHashMap<>();
    for (Filter filter : dashboard.filters().values()) {
      FilterValue value =
          Objects.requireNonNullElseGet(
              given.get(filter.name()), () -> FilterValues.initial(filter));
      values.put(filter.name(), FilterValues.withFixedDates(filter, value, calendar));
    }
    return values;
  }

  /** Returns the value of a filter, with its default applied and its relative dates resolved. */
  FilterValue valueOf(Filter filter) {
    return Objects.requireNonNull(request.filters()).get(filter.name());
  }

  /** Lists the values of a mark, and of the filters and cross-filters that apply to its chart. */
  List<SelectedValue> listSelected(String name, Mark mark) {
    Chart chart = dashboard.chart(name);
    List<SelectedValue> selected =
        new ArrayList<>(listValues(chart, mark, SelectedValue.Origin.MARK));
    for (ChartMark other :
        Objects.requireNonNullElse(request.crossFilters(), List.<ChartMark>of())) {
      if (!other.chart().equals(name)) {
        selected.addAll(listValues(other));
      }
    }
    for (Filter filter : dashboard.filters().values()) {
      if (!chart.ignoreFilters().contains(filter.name())) {
        FilterValues.check(filter, valueOf(filter));
        selected.add(
            new SelectedValue(
                SelectedValue.Origin.FILTER,
                filter.name(),
                Labels.of(filter),
                SelectedValue.columnsOf(sources, dashboard, filter),
                filter.type(),
                valueOf(filter)));
      }
    }
    return selected;
  }

  /** Lists the values of a cross-filter. */
  List<SelectedValue> listValues(ChartMark crossFilter) {
    return listValues(
        dashboard.chart(crossFilter.chart()),
        crossFilter.mark(),
        SelectedValue.Origin.CROSS_FILTER);
  }

  private List<SelectedValue> listValues(Chart chart, Mark mark, SelectedValue.Origin origin) {
    StructuredQuery query =
        chart.structuredQuery() == null
            ? SqlChartQuery.of(dashboard.statements().getOrDefault(chart.name(), "")).query()
            : markedQuery(chart);
    if (query == null) {
      return MarkValues.untraced(chart, mark);
    }
    QuerySource source = markedSource(chart, query);
    return new MarkValues(chart, query, source, marks(chart, source, query)).list(mark, origin);
  }

  /** Returns the query of a chart. */
  public PreparedChart chart(String name) {
    return prepare(dashboard.chart(name), Output.CHART);
  }

  /** Like {@link #chart}, with labels in the cells of totals and of "Other". */
  public PreparedChart chartForDownload(String name) {
    return prepare(dashboard.chart(name), Output.DOWNLOAD);
  }

  /** Like {@link #chartForDownload}, for the file of a report. */
  PreparedChart chartForFile(String name) {
    return prepare(dashboard.chart(name), Output.FILE);
  }

  /**
   * Returns a notice for each filter and cross-filter that is set but does not restrict a chart.
   */
  public List<String> describeIgnored(String name, IgnoredFilters unreached) {
    List<String> exempt = dashboard.chart(name).ignoreFilters();
    return Stream.concat(
            dashboard.filters().values().stream()
                .filter(
                    filter ->
                        unreached.filters().contains(filter.name())
                            || (exempt.contains(filter.name()) && valueOf(filter).restricts()))
                .map(filter -> RenderedFilters.ignoresFilter(dashboard, filter.name())),
            unreached.crossFilters().stream()
                .map(chart -> RenderedFilters.ignoresMark(dashboard, chart)))
        .toList();
  }

  /** Like {@link #chart}, for the condition of an alert. */
  PreparedChart chartForCondition(String name) {
    return prepare(dashboard.chart(name), Output.CONDITION);
  }

  /** Returns the source that the marks of a chart refer to, as far as the caller may see it. */
  public QuerySource source(String name) {
    return disclosure.visiblePart(wholeSource(name), markedQuery(dashboard.chart(name)));
  }

  private QuerySource wholeSource(String name) {
    return load(markedQuery(dashboard.chart(name)));
  }

  /**
   * Returns the query of a drill-down.
   *
   * @param selfContained whether the dashboard's filters become conditions of the structured query
   *     wherever possible
   */
  public PreparedChart drill(String name, DrillRequest drill, boolean selfContained) {
    return drill(name, drill, selfContained ? Output.SELF_CONTAINED : Output.DRILL);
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
    query = query.withFilters(impliedFilters(chart, query, whole));
    query = Drills.query(query, source, drill, marked -> marks(chart, source, marked));
    PreparedChart prepared = prepare(chart, query, source, output);
    boolean limited = request.rowsMax() != null;
    return limited
        ? prepared
        : prepared.withRequest(prepared.request().withRowsMax(ChartQuery.ROWS_DEFAULT));
  }

  /** Returns the query of a drill-down, with labels in the cells of "Other". */
  public PreparedChart drillForFile(String name, DrillRequest drill) {
    return drill(name, drill, Output.DOWNLOAD);
  }

  /** Returns the structured query that the marks of a chart refer to. */
  private StructuredQuery markedQuery(Chart chart) {
    return chart.structuredQuery() == null
        ? SqlMarks.query(dashboard, chart)
        : GrainSwitch.apply(chart.structuredQuery(), request.grain());
  }

  /** The mark of a chart with SQL needs no compilation, so it also works on a Trino cluster. */
  private QuerySource markedSource(Chart chart, StructuredQuery query) {
    return chart.structuredQuery() == null
        ? QuerySource.ofTable(TableName.of(query.table(), dashboard.spec().namespace()))
        : load(query);
  }

  private List<ChartConditions.Selection> select(@Nullable ChartMark mark) {
    if (mark == null || mark.chart() == null || mark.mark() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "A cross-filter must have both 'chart' and 'mark'.", null);
    }
    Chart chart = dashboard.chart(mark.chart());
    StructuredQuery query = markedQuery(chart);
    QuerySource source = markedSource(chart, query);
    return SqlMarks.select(dashboard, chart, source, marks(chart, source, query), mark.mark());
  }

  private Marks marks(Chart chart, QuerySource source, StructuredQuery query) {
    return new Marks(
        query,
        zone,
        ranking -> {
          QueryRequest lookup =
              prepare(
                      chart,
                      ranking.withFilters(impliedFilters(chart, query, source)),
                      source,
                      Output.LOOKUP)
                  .request()
                  .withRowsMax(ChartQuery.ROWS_DEFAULT);
          List<@Nullable String> values = new ArrayList<>();
          GuestDisclosure.guard(caller, () -> JsonRows.read(gateway, lookup))
              .forEach(row -> values.add(JsonRows.text(row.path(0))));
          return values;
        });
  }

  /** The dashboard's conditions can start or end the date range that a chart compares. */
  private List<QueryFilter> impliedFilters(Chart chart, StructuredQuery query, QuerySource source) {
    return QueryCompiler.impliedFilters(
        filter(query, source, conditions(chart, source), Output.CHART).query(), calendar);
  }

  private PreparedChart prepare(Chart chart, Output output) {
    if (chart.structuredQuery() != null) {
      StructuredQuery query = markedQuery(chart);
      return prepare(chart, query, load(query), output);
    }
    String statement = dashboard.statements().get(chart.name());
    if (statement == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The chart '" + chart.name() + "' is a text chart and has no rows.",
          "Read the chart's 'text' field from the dashboard.");
    }
    ChartConditions conditions = conditions(chart, null);
    // The gateway turns these filters into conditions of the model, and then has no findings.
    if (!conditions.tableFilters().isEmpty()
        && statement.toUpperCase(Locale.ROOT).contains("MODEL")) {
      for (String name : SqlModels.list(statement)) {
        sources
            .models()
            .find(caller.tenant(), name)
            .ifPresent(model -> conditions.inspect(model.parsed()));
      }
    }
    return conditions.prepared(request(chart, statement, conditions.sqlFilters()), null);
  }

  private PreparedChart prepare(
      Chart chart, StructuredQuery query, QuerySource source, Output output) {
    ChartConditions conditions = conditions(chart, source);
    TableFilters.Filtered filtered = filter(query, source, conditions, output);
    ResultOptions options =
        options(chart, query, output)
            .withComparisonNote(
                GrainSwitch.describeChanges(chart.structuredQuery(), request.grain()));
    CompiledQuery compiled =
        disclosure.compile(
            source, () -> QueryCompiler.compile(filtered.query(), source, calendar, options));
    return conditions.prepared(
        request(chart, compiled.sql(), filtered.filters()),
        new PreparedChart.Structured(filtered.query(), source, compiled));
  }

  private ResultOptions options(Chart chart, StructuredQuery query, Output output) {
    return switch (output) {
      case FILE -> ResultOptions.FILE;
      case DOWNLOAD -> ResultOptions.DOWNLOAD;
      case CONDITION -> ResultOptions.markingComparisons(query);
      case LOOKUP, SELF_CONTAINED -> ResultOptions.PLAIN;
      case CHART -> ResultOptions.forDisplay(chart.type());
      case DRILL -> ResultOptions.forDisplay(null);
    };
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
        .forEach(selection -> conditions.add(selection, selections));
    return conditions;
  }

  private QuerySource model(String name) {
    return GuestDisclosure.guard(caller, () -> sources.loadModel(dashboard, name)).parsed();
  }

  private QuerySource load(StructuredQuery query) {
    return GuestDisclosure.guard(caller, () -> sources.load(dashboard, query));
  }

  private QueryRequest request(Chart chart, String sql, List<TableFilter> filters) {
    String model = chart.structuredQuery() == null ? null : chart.structuredQuery().model();
    QueryRequest query =
        ChartQuery.of(
            sources.reader(caller, dashboard, model), dashboard, chart, request, sql, filters);
    return query.withTimeZone(zone).withPeriodStarts(calendar.periodStarts());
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
