package dev.weir.content.dependency;

import dev.weir.content.ResourceDocument;
import dev.weir.content.dashboard.EncodingChecks;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.WeirResource;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.Parameter;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.StoredContent;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the queries that a model, dashboard, notebook or report would run.
 *
 * @param caller the user who would run the queries
 * @param describer describes a statement through the gateway
 * @param models substitutes the source of a structured query
 */
record ContentStatements(
    Caller caller,
    SourceResolver sources,
    Function<QueryRequest, StatementDescription> describer,
    UnaryOperator<QuerySource> models) {
  private static final Origin ORIGIN = Origin.of(Origin.Kind.SYSTEM);

  /**
   * A query of an object.
   *
   * @param part the name of its chart or cell; null if it belongs to the whole object
   * @param request throws a WeirException if the query cannot be compiled
   * @param charts the charts that show the result
   */
  record Statement(@Nullable String part, Supplier<QueryRequest> request, List<Chart> charts) {
    /** Returns whether the result has the columns that the charts need, or unknown columns. */
    boolean accepts(StatementDescription result) {
      return result.columns().isEmpty()
          || charts.stream()
              .allMatch(chart -> EncodingChecks.check("", chart, result.columns()).isEmpty());
    }
  }

  /** Returns the object's queries, in an order that depends only on the object. */
  List<Statement> of(StoredContent content) {
    return switch (content.key().kind()) {
      case DASHBOARD -> ofDashboard(LoadedDashboard.parse(content));
      case NOTEBOOK -> ofNotebook(read(Notebook.class, content).getSpec());
      case REPORT -> {
        ReportSpec spec = read(Report.class, content).getSpec();
        yield Stream.of(
                spec.content().sql(), spec.condition() == null ? null : spec.condition().sql())
            .filter(Objects::nonNull)
            .map(sql -> plain(() -> request(sql, spec.namespace(), spec.computeClusterRef())))
            .toList();
      }
      case MODEL -> {
        QuerySource model = QuerySource.parse(content);
        yield ModelStatements.all(model).stream()
            .map(sql -> plain(() -> request(sql, model.namespace(), null)))
            .toList();
      }
      case TABLE, COLUMN, QUERY -> List.of();
    };
  }

  private List<Statement> ofDashboard(LoadedDashboard dashboard) {
    DashboardSpec spec = dashboard.spec();
    List<Statement> statements = new ArrayList<>();
    for (Chart chart : spec.charts()) {
      if (chart.type() != ChartType.TEXT) {
        statements.add(
            new Statement(
                chart.name(),
                () -> request(sql(dashboard, chart), spec.namespace(), spec.computeClusterRef()),
                List.of(chart)));
      }
    }
    for (Filter filter : spec.filters()) {
      // The column of a filter does not appear in the dashboard's SQL.
      filter
          .targets()
          .forEach(
              target ->
                  statements.add(
                      plain(() -> request(sql(dashboard, target), spec.namespace(), null))));
    }
    return statements;
  }

  private String sql(LoadedDashboard dashboard, Chart chart) {
    StructuredQuery query = chart.structuredQuery();
    return query == null
        ? Objects.requireNonNull(dashboard.statements().get(chart.name()))
        : QueryCompiler.compile(
                query,
                models.apply(sources.load(dashboard, query)),
                QueryCalendar.iso(LocalDate.EPOCH))
            .sql();
  }

  private String sql(LoadedDashboard dashboard, FilterTarget target) {
    QuerySource source =
        target.model() == null
            ? QuerySource.ofTable(TableName.of(target.table(), dashboard.spec().namespace()))
            : models.apply(sources.loadModel(dashboard, target.model()).parsed());
    return ModelStatements.field(source, target.column());
  }

  private List<Statement> ofNotebook(NotebookSpec spec) {
    Predicate<String> tables = CellStatement.tables(describer, caller, spec.namespace());
    List<Statement> statements = new ArrayList<>();
    for (Cell cell : spec.cells()) {
      if (cell.sql() != null && !cell.sql().isBlank()) {
        List<Chart> charts =
            spec.cells().stream()
                .filter(other -> other.chart() != null && cell.name().equals(other.chart().query()))
                .filter(other -> !other.hasResult())
                .map(other -> other.chart().toChart(other.name()))
                .toList();
        statements.add(
            new Statement(
                cell.name(),
                () -> CellStatement.of(spec, cell, tables).request(caller, spec, ORIGIN),
                charts));
      } else if (cell.chart() != null && spec.runs(cell)) {
        statements.add(
            new Statement(
                cell.name(),
                () ->
                    new CellCompiler(sources).prepare(caller, spec, cell, ORIGIN, tables).request(),
                List.of(cell.chart().toChart(cell.name()))));
      }
    }
    spec.parameters().stream()
        .map(Parameter::optionsSql)
        .filter(Objects::nonNull)
        .forEach(
            sql ->
                statements.add(
                    plain(() -> request(sql, spec.namespace(), spec.computeClusterRef()))));
    return statements;
  }

  private static Statement plain(Supplier<QueryRequest> request) {
    return new Statement(null, request, List.of());
  }

  static <R extends WeirResource<?, ?>> R read(Class<R> type, StoredContent content) {
    return ResourceWriter.fromTree(type, ResourceDocument.read(content.resource()))
        .orElseThrow(() -> new IllegalStateException("failed to parse a stored resource"));
  }

  QueryRequest request(String sql, String namespace, @Nullable ObjectRef cluster) {
    return QueryRequest.of(caller, sql, ORIGIN)
        .withDefaultNamespace(namespace)
        .withCluster(cluster == null ? null : cluster.name());
  }
}
