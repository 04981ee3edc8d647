package dev.weir.web.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dependency.ModelMentions;
import dev.weir.content.query.QuerySource;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.web.api.draft.PreviewRequest;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentHealth;
import dev.weir.web.model.UnsavedModels;
import dev.weir.web.rows.EncodedRows;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Validates and runs an unsaved dashboard on unsaved models, with the caller's privileges. It
 * stores nothing, so it needs no permission to edit either. Thread-safe.
 */
public final class PreviewService {
  private static final int MODELS_MAX = 100;

  private final QueryGateway gateway;
  private final CatalogService catalog;
  private final Dashboards dashboards;
  private final ContentHealth health;

  public PreviewService(
      QueryGateway gateway, CatalogService catalog, Dashboards dashboards, ContentHealth health) {
    this.gateway = gateway;
    this.catalog = catalog;
    this.dashboards = dashboards;
    this.health = health;
  }

  /**
   * Validates the resources.
   *
   * @throws WeirException INVALID_RESOURCE, TABLE_NOT_FOUND; STATEMENT_NOT_SUPPORTED if the
   *     dashboard's SQL reads an unsaved model
   */
  public void check(Caller caller, PreviewRequest request) {
    List<ContentCache.Entry<QuerySource>> models = loadModels(caller, request);
    if (request.dashboard() == null) {
      return;
    }
    Dashboard dashboard = ResourceParser.parseOne(Dashboard.class, "request", request.dashboard());
    requireStored(ModelMentions.listModels(ResourceWriter.toTree(dashboard)), models);
    List<Problem> problems =
        new DashboardValidator(gateway, catalog, compiler(models), dashboards.loader(), "")
            .validate(caller, slug(dashboard), dashboard)
            .problems();
    if (!problems.isEmpty()) {
      throw Problems.toException(problems);
    }
  }

  /**
   * Runs a chart with the default filter values.
   *
   * @throws WeirException like {@link #check}, or the query's failure
   */
  public EncodedRows read(Caller caller, String chart, PreviewRequest request) {
    String text = Objects.requireNonNullElse(request.dashboard(), "");
    Dashboard dashboard = ResourceParser.parseOne(Dashboard.class, "request", text);
    List<ContentCache.Entry<QuerySource>> models = loadModels(caller, request);
    LoadedDashboard loaded = dashboards.loader().loadDraft(caller, slug(dashboard), dashboard);
    requireStored(SqlModels.list(loaded.statements().getOrDefault(chart, "")), models);
    return new ChartDataService(dashboards.loader(), compiler(models), gateway, health)
        .preview(caller, slug(dashboard).text(), text, chart);
  }

  private List<ContentCache.Entry<QuerySource>> loadModels(Caller caller, PreviewRequest request) {
    List<String> texts = Objects.requireNonNullElse(request.models(), List.of());
    if (texts.size() > MODELS_MAX || texts.stream().anyMatch(Objects::isNull)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'models' must be a list of at most " + MODELS_MAX + " strings.",
          "Send only the changed models that the dashboard uses.");
    }
    UnsavedModels unsaved = new UnsavedModels(gateway, catalog);
    return texts.stream().map(text -> unsaved.load(caller, text)).toList();
  }

  private ChartCompiler compiler(List<ContentCache.Entry<QuerySource>> models) {
    return new ChartCompiler(dashboards.compiler().sources().withUnsaved(models), gateway);
  }

  /**
   * The gateway expands the models in SQL from their stored versions, which would hide a change.
   */
  private static void requireStored(
      Collection<String> inSql, List<ContentCache.Entry<QuerySource>> unsaved) {
    for (ContentCache.Entry<QuerySource> model : unsaved) {
      String slug = model.stored().key().slug();
      if (inSql.contains(slug)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "SQL can read MODEL('" + slug + "') only in its applied version.",
            "Use a structured query, or apply the model first.");
      }
    }
  }

  private static Slug slug(Dashboard dashboard) {
    return new Slug(dashboard.namespaceOrDefault(), dashboard.getMetadata().getName());
  }
}
