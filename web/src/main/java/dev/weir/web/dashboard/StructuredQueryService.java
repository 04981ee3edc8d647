package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.DrillRequest;
import dev.weir.content.dashboard.Drills;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.ResultSource;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.FieldValues;
import dev.weir.content.query.JsonRows;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.ResultOptions;
import dev.weir.content.sqlchart.SqlChartQuery;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.validation.QuerySchema;
import dev.weir.web.api.dashboard.ChartMarks;
import dev.weir.web.api.dashboard.CompiledChart;
import dev.weir.web.api.dashboard.DrillResponse;
import dev.weir.web.api.dashboard.FieldValuesRequest;
import dev.weir.web.api.dashboard.FilterOption;
import dev.weir.web.api.dashboard.FilterOptions;
import dev.weir.web.api.dashboard.QueryDrillRequest;
import dev.weir.web.api.dashboard.SqlAnalysis;
import dev.weir.web.api.dashboard.SqlAnalysisRequest;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.model.FieldLister;
import dev.weir.web.rows.EncodedRows;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compiles and runs the structured queries of the chart builder, with the caller's privileges. Its
 * methods throw {@link WeirException}: BAD_REQUEST for an invalid query, RESOURCE_NOT_FOUND for an
 * unknown model, or the query's failure. Thread-safe.
 */
public final class StructuredQueryService {
  private static final String NAMESPACE_DEFAULT = "default";
  private static final int VALUES_DEFAULT = 100;

  private final QueryGateway gateway;
  private final SourceResolver sources;
  private final FieldLister fields;

  public StructuredQueryService(QueryGateway gateway, SourceResolver sources, FieldLister fields) {
    this.gateway = gateway;
    this.sources = sources;
    this.fields = fields;
  }

  /** Returns the SQL of a query, without the columns and rows that only a chart needs. */
  public CompiledChart compile(Caller caller, StructuredQueryRequest request) {
    return CompiledChart.of(compiled(prepare(caller, request, ResultOptions.PLAIN)));
  }

  /** Runs a query. */
  public EncodedRows run(Caller caller, StructuredQueryRequest request) {
    ResultOptions options = ResultOptions.forDisplay(request == null ? null : request.chartType());
    PreparedChart prepared = prepareAny(caller, request, options);
    return ChartRunner.run(
        gateway, prepared, request.query() != null && request.query().totals() != null);
  }

  /**
   * Compiles a query and passes its statement and notices to {@code runner}, whose failure is
   * explained.
   */
  public <T> T run(
      Caller caller,
      StructuredQueryRequest request,
      BiFunction<QueryRequest, List<String>, T> runner) {
    QuerySchema.require(request.query());
    PreparedChart prepared =
        prepare(caller, request, ResultOptions.markingComparisons(request.query()));
    List<String> notices = new ArrayList<>(compiled(prepared).notices());
    if (QueryCompiler.groupsByPeriod(request.query())
        && !QueryCompiler.comparesPeriods(request.query())) {
      notices.add(CompiledQuery.INCOMPLETE_PERIODS);
    }
    return ChartRunner.explained(
        gateway, prepared, () -> runner.apply(prepared.request(), notices));
  }

  /** Returns the query of a drill-down, which has the marks as its own filters. */
  public DrillResponse drill(Caller caller, @Nullable QueryDrillRequest request) {
    StructuredQueryRequest chart = request == null ? null : request.chart();
    QuerySource source = source(caller, chart);
    QueryCalendar calendar = calendar(caller, chart);
    ZoneId zone = calendar.now().getZone();
    StructuredQuery query =
        Drills.query(
            chart.query().withFilters(QueryCompiler.impliedFilters(chart.query(), calendar)),
            source,
            new DrillRequest(null, request.steps(), request.rows()),
            marked ->
                new Marks(marked, zone, ranking -> firstColumn(caller, chart.withQuery(ranking))));
    CompiledQuery compiled = compiled(prepare(caller, chart.withQuery(query), ResultOptions.PLAIN));
    return new DrillResponse(query, compiled.sql(), compiled.formats(), List.of());
  }

  /** Determines the drill-downs that a chart with hand-written SQL supports. It reads no table. */
  public SqlAnalysis analyze(@Nullable SqlAnalysisRequest request) {
    if (request == null || request.sql() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "The request has no 'sql'.", "Send the chart's statement.");
    }
    SqlChartQuery analysis = SqlChartQuery.of(request.sql());
    return new SqlAnalysis(
        ChartMarks.of(analysis), analysis.noRows() == null ? analysis.query() : null);
  }

  /** Lists the fields and measures of a query's source. */
  public SourceFields listFields(Caller caller, StructuredQueryRequest request) {
    QuerySource source = source(caller, request);
    if (request.sourceSql() == null) {
      return fields.list(caller, source);
    }
    QueryRequest columns =
        request(
            caller,
            request,
            ResultSource.fieldsSql(request.sourceSql()),
            calendar(caller, request));
    return new SourceFields(
        gateway.describe(columns).columns().stream()
            .map(
                column ->
                    new SourceField(
                        column.name(), column.type(), null, false, false, null, null, null))
            .toList(),
        List.of(),
        null);
  }

  /** Lists the most frequent values of a field. */
  public FilterOptions listValues(Caller caller, FieldValuesRequest request) {
    QuerySchema.require(request == null ? null : request.query());
    int limit = Objects.requireNonNullElse(request.limit(), VALUES_DEFAULT);
    if (request.field() == null || limit < 1 || limit > FilterOptionService.LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request needs a 'field', and a 'limit' from 1 to "
              + FilterOptionService.LIMIT_MAX
              + ".",
          null);
    }
    StructuredQueryRequest counts =
        new StructuredQueryRequest(
            FieldValues.query(
                request.query(),
                request.field(),
                Objects.requireNonNullElse(request.search(), "").strip(),
                limit + 1),
            request.namespace(),
            request.cluster(),
            limit + 1,
            request.calendar(),
            request.sourceSql(),
            null,
            null);
    JsonNode rows = read(caller, counts);
    List<FilterOption> values =
        IntStream.range(0, Math.min(limit, rows.size()))
            .mapToObj(rows::get)
            .map(row -> new FilterOption(JsonRows.text(row.path(0)), row.path(1).asLong()))
            .toList();
    return new FilterOptions("Values", values, rows.size() > limit, null, null);
  }

  /** Prepares a structured query or, if the request has none, its SQL. */
  PreparedChart prepareAny(
      Caller caller, @Nullable StructuredQueryRequest request, ResultOptions options) {
    if (request == null || request.query() != null || request.sourceSql() == null) {
      return prepare(caller, request, options);
    }
    QueryRequest query = request(caller, request, request.sourceSql(), calendar(caller, request));
    StatementDescription statement = gateway.describe(query);
    if (statement.effect() != StatementEffect.READ_ONLY) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "A chart can only read data, but its statement is "
              + statement.kind()
              + ". Nothing was run.",
          "Write a SELECT statement.");
    }
    return prepared(query, null);
  }

  private PreparedChart prepare(
      Caller caller, @Nullable StructuredQueryRequest request, ResultOptions options) {
    QuerySource source = source(caller, request);
    QueryCalendar calendar = calendar(caller, request);
    CompiledQuery compiled = QueryCompiler.compile(request.query(), source, calendar, options);
    if (request.sourceSql() != null) {
      compiled =
          new CompiledQuery(
              ResultSource.bind(compiled.sql(), request.sourceSql()),
              compiled.formats(),
              compiled.titles(),
              compiled.notices(),
              compiled.additive(),
              compiled.joins(),
              compiled.comparedRanges());
    }
    return prepared(
        request(caller, request, compiled.sql(), calendar),
        new PreparedChart.Structured(request.query(), source, compiled));
  }

  private static PreparedChart prepared(
      QueryRequest query, PreparedChart.@Nullable Structured structured) {
    return new PreparedChart(query, structured, Map.of(), Map.of(), Set.of());
  }

  private static CompiledQuery compiled(PreparedChart prepared) {
    return Objects.requireNonNull(prepared.structured()).compiled();
  }

  private List<@Nullable String> firstColumn(Caller caller, StructuredQueryRequest request) {
    List<@Nullable String> values = new ArrayList<>();
    read(caller, request).forEach(row -> values.add(JsonRows.text(row.path(0))));
    return values;
  }

  private JsonNode read(Caller caller, StructuredQueryRequest request) {
    return JsonRows.read(gateway, prepare(caller, request, ResultOptions.PLAIN).request());
  }

  private QuerySource source(Caller caller, @Nullable StructuredQueryRequest request) {
    QuerySchema.require(request == null ? null : request.query());
    ResultOptions.requireMarking(request.markIncomplete());
    if (request.sourceSql() == null) {
      return sources.loadReadable(
          caller,
          request.query(),
          Objects.requireNonNullElse(request.namespace(), NAMESPACE_DEFAULT),
          request.cluster());
    }
    if (request.query().table() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A query on 'sourceSql' cannot name a model.",
          "Set 'table' to an alias for the result, or omit 'sourceSql'.");
    }
    sources.requireDuckDb(request.cluster());
    return ResultSource.source(request.query().table());
  }

  private QueryCalendar calendar(Caller caller, StructuredQueryRequest request) {
    return sources.calendars().now(caller.tenant(), request.calendar());
  }

  private static QueryRequest request(
      Caller caller, StructuredQueryRequest request, String sql, QueryCalendar calendar) {
    return QueryRequest.of(caller, sql, Origin.PREVIEW)
        .withDefaultNamespace(request.namespace())
        .withCluster(request.cluster())
        .withTimeZone(calendar.now().getZone())
        .withPeriodStarts(calendar.periodStarts())
        .withRowsMax(ChartQuery.rowsMax(request.rowsMax(), null));
  }
}
