package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentValidation;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.EncodingChecks;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.NamedQuery;
import dev.weir.crds.validation.Problem;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.chart.QueryChecks;
import dev.weir.web.content.ContentStore;
import dev.weir.web.model.FieldLister;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates a dashboard, including its queries, and reports all problems. Thread-safe. */
final class DashboardValidator implements ContentStore.Validator<Dashboard> {
  private final QueryGateway gateway;
  private final CatalogService catalog;
  private final ChartCompiler compiler;
  private final DashboardLoader stored;
  private final String publicUrl;

  DashboardValidator(
      QueryGateway gateway,
      CatalogService catalog,
      ChartCompiler compiler,
      DashboardLoader stored,
      String publicUrl) {
    this.compiler = compiler;
    this.stored = stored;
    this.gateway = gateway;
    this.catalog = catalog;
    this.publicUrl = publicUrl;
  }

  /** Includes the links whose target is missing, which do not prevent saving. */
  @Override
  public List<Problem> listQueryProblems(Caller caller, Slug slug, Dashboard dashboard) {
    LinkChecks links = new LinkChecks(stored, caller, stored.loadDraft(caller, slug, dashboard));
    return Stream.concat(
            validate(caller, slug, dashboard).problems().stream(), links.listMissing().stream())
        .distinct()
        .toList();
  }

  @Override
  public ContentValidation validate(Caller caller, Slug slug, Dashboard dashboard) {
    DashboardSpec spec = dashboard.getSpec();
    QueryChecks queries =
        new QueryChecks(
            gateway::describe,
            caller,
            spec.namespace(),
            spec.computeClusterRef(),
            new Origin(Origin.Kind.DASHBOARD, slug.label(), null));
    List<Problem> problems = new ArrayList<>(SpecChecks.check(spec));
    LoadedDashboard draft = stored.loadDraft(caller, slug, dashboard);
    List<Problem> encodings = encodings(caller, draft, queries);
    problems.addAll(queries.problems());
    problems.addAll(encodings);
    problems.addAll(
        FilterChecks.check(catalog, caller, spec, chart -> listFields(caller, draft, chart)));
    ObjectNode status = JsonNodeFactory.instance.objectNode();
    status.put("charts", spec.charts().size());
    status.put("queries", statements(spec));
    status.put("url", publicUrl + "/d/" + slug.text());
    return new ContentValidation(
        spec.title(),
        spec.folder(),
        spec.charts().size(),
        queries.relations(),
        problems,
        status,
        ContentValidation.sharing(spec.visibility(), spec.grants()));
  }

  private List<Problem> encodings(Caller caller, LoadedDashboard dashboard, QueryChecks queries) {
    DashboardSpec spec = dashboard.spec();
    Map<String, Optional<StatementDescription>> named = new HashMap<>();
    for (int i = 0; i < spec.queries().size(); i++) {
      NamedQuery query = spec.queries().get(i);
      named.put(
          query.name(),
          queries.describe(
              "spec.queries[" + i + "].sql", "query \"" + query.name() + "\"", query.sql()));
    }
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < spec.charts().size(); i++) {
      Chart chart = spec.charts().get(i);
      String path = "spec.charts[" + i + "]";
      problems.addAll(FilterJoinChecks.check(path, spec, chart));
      if (chart.type() == ChartType.TEXT) {
        continue;
      }
      String owner = "chart \"" + chart.name() + "\"";
      Optional<StatementDescription> rows;
      if (chart.structuredQuery() != null) {
        rows =
            queries.describeCompiled(
                path + ".structuredQuery", owner, () -> compile(caller, dashboard, chart));
      } else if (chart.sql() != null) {
        rows = queries.describe(path + ".sql", owner, chart.sql());
      } else {
        rows = named.getOrDefault(chart.query(), Optional.empty());
      }
      problems.addAll(
          new LinkChecks(stored, caller, dashboard)
              .check(path, chart, rows.map(StatementDescription::columns).orElse(List.of())));
      rows.ifPresent(
          description -> {
            problems.addAll(EncodingChecks.check(path, chart, description.columns()));
            problems.addAll(
                FilterJoinChecks.checkRoles(
                    path, dashboard, chart, description, compiler.sources()));
            FilterChecks.checkCrossFilter(path, chart, spec.filters(), description.columns())
                .ifPresent(problems::add);
          });
    }
    return problems;
  }

  private String compile(Caller caller, LoadedDashboard dashboard, Chart chart) {
    ModelAccess.require(compiler.sources(), stored, caller, dashboard, chart);
    return compiler.compile(dashboard, chart.structuredQuery()).sql();
  }

  private List<SourceField> listFields(Caller caller, LoadedDashboard dashboard, Chart chart) {
    ModelAccess.require(compiler.sources(), stored, caller, dashboard, chart);
    return new FieldLister(gateway, catalog)
        .list(caller, compiler.sources().load(dashboard, chart.structuredQuery()))
        .fields();
  }

  private static int statements(DashboardSpec spec) {
    return spec.queries().size()
        + (int)
            spec.charts().stream()
                .filter(chart -> chart.sql() != null || chart.structuredQuery() != null)
                .count();
  }
}
