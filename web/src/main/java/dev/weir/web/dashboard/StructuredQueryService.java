package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.FieldValues;
import dev.weir.content.query.JsonRows;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.validation.QuerySchema;
import dev.weir.web.api.dashboard.CompiledChart;
import dev.weir.web.api.dashboard.FieldValuesRequest;
import dev.weir.web.api.dashboard.FilterOption;
import dev.weir.web.api.dashboard.FilterOptions;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.model.FieldLister;
import dev.weir.web.model.ModelFailures;
import dev.weir.web.rows.EncodedRows;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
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

  /** Returns the SQL of a query without running it. */
  public CompiledChart compile(Caller caller, StructuredQueryRequest request) {
    CompiledQuery compiled = prepare(caller, request).compiled();
    return new CompiledChart(compiled.sql(), compiled.formats(), null);
  }

  /** Runs a query. */
  public EncodedRows run(Caller caller, StructuredQueryRequest request) {
    PreparedChart.Structured structured = prepare(caller, request);
    PreparedChart prepared =
        new PreparedChart(
            request(caller, request, structured), structured, Map.of(), Map.of(), Set.of());
    return ChartRunner.run(gateway, prepared, request.query().totals() != null);
  }

  /** Compiles a query and passes its statement to {@code runner}, whose failure is explained. */
  public <T> T run(
      Caller caller, StructuredQueryRequest request, Function<QueryRequest, T> runner) {
    PreparedChart.Structured structured = prepare(caller, request);
    QueryRequest query = request(caller, request, structured);
    try {
      return runner.apply(query);
    } catch (WeirException e) {
      throw ModelFailures.explain(gateway, query, structured.source(), structured.compiled(), e);
    }
  }

  /** Lists the fields and measures of a query's source. */
  public SourceFields listFields(Caller caller, StructuredQueryRequest request) {
    return fields.list(caller, source(caller, request));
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
            limit + 1);
    JsonNode rows = JsonRows.read(gateway, request(caller, counts, prepare(caller, counts)));
    List<FilterOption> values =
        IntStream.range(0, Math.min(limit, rows.size()))
            .mapToObj(rows::get)
            .map(row -> new FilterOption(JsonRows.text(row.path(0)), row.path(1).asLong()))
            .toList();
    return new FilterOptions("Values", values, rows.size() > limit, null, null);
  }

  private QuerySource source(Caller caller, @Nullable StructuredQueryRequest request) {
    QuerySchema.require(request == null ? null : request.query());
    return sources.loadReadable(
        caller,
        request.query(),
        Objects.requireNonNullElse(request.namespace(), NAMESPACE_DEFAULT),
        request.cluster());
  }

  private PreparedChart.Structured prepare(Caller caller, StructuredQueryRequest request) {
    QuerySource source = source(caller, request);
    return new PreparedChart.Structured(
        request.query(),
        source,
        QueryCompiler.compile(
            request.query(), source, QueryCalendar.iso(LocalDate.now(ZoneOffset.UTC))));
  }

  private static QueryRequest request(
      Caller caller, StructuredQueryRequest request, PreparedChart.Structured structured) {
    return QueryRequest.of(caller, structured.compiled().sql(), Origin.PREVIEW)
        .withDefaultNamespace(request.namespace())
        .withCluster(request.cluster())
        .withRowsMax(ChartQuery.rowsMax(request.rowsMax(), null));
  }
}
