package dev.weir.web.lineage;

import dev.weir.content.ResourceDocument;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.WeirResource;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.StoredContent;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Extracts the queries that a model, dashboard, notebook or report would run. Stateless. */
final class ContentStatements {
  private ContentStatements() {}

  /**
   * Returns the object's queries.
   *
   * @param caller the user who would run the queries
   * @param describer describes a statement through the gateway
   * @throws dev.weir.contracts.error.WeirException if a notebook parameter has no valid value
   */
  static List<QueryRequest> of(
      Caller caller,
      StoredContent content,
      SourceResolver sources,
      Function<QueryRequest, StatementDescription> describer) {
    return switch (content.key().kind()) {
      case DASHBOARD -> {
        DashboardSpec spec = read(Dashboard.class, content).getSpec();
        LoadedDashboard dashboard = LoadedDashboard.parse(content);
        Stream<String> compiled =
            spec.charts().stream()
                .map(Chart::structuredQuery)
                .filter(Objects::nonNull)
                .map(
                    query ->
                        QueryCompiler.compile(
                                query, sources.load(dashboard, query), LocalDate.EPOCH)
                            .sql());
        yield Stream.concat(
                spec.queries().stream().map(query -> query.sql()),
                Stream.concat(spec.charts().stream().map(chart -> chart.sql()), compiled))
            .filter(Objects::nonNull)
            .map(sql -> request(caller, sql, spec.namespace()))
            .toList();
      }
      case NOTEBOOK -> {
        NotebookSpec spec = read(Notebook.class, content).getSpec();
        Predicate<String> tables = CellStatement.tables(describer, caller, spec.namespace());
        yield spec.cells().stream()
            .filter(cell -> cell.sql() != null && !cell.sql().isBlank())
            .map(
                cell ->
                    CellStatement.of(spec, cell, tables)
                        .request(caller, spec, Origin.of(Origin.Kind.SYSTEM)))
            .toList();
      }
      case REPORT -> {
        ReportSpec spec = read(Report.class, content).getSpec();
        yield Stream.of(
                spec.content().sql(), spec.condition() == null ? null : spec.condition().sql())
            .filter(Objects::nonNull)
            .map(sql -> request(caller, sql, spec.namespace()))
            .toList();
      }
      case MODEL -> {
        QuerySource model = QuerySource.parse(content);
        yield ModelStatements.all(model).stream()
            .map(sql -> request(caller, sql, model.namespace()))
            .toList();
      }
      case TABLE, COLUMN, QUERY -> List.of();
    };
  }

  private static <R extends WeirResource<?, ?>> R read(Class<R> type, StoredContent content) {
    return ResourceWriter.fromTree(type, ResourceDocument.read(content.resource()))
        .orElseThrow(() -> new IllegalStateException("failed to parse a stored resource"));
  }

  private static QueryRequest request(Caller caller, @Nullable String sql, String namespace) {
    return QueryRequest.of(caller, Objects.requireNonNull(sql), Origin.of(Origin.Kind.SYSTEM))
        .withDefaultNamespace(namespace);
  }
}
