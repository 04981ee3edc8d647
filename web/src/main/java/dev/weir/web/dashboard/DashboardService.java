package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.GuestDisclosure;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.validation.Problem;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.dashboard.ChartMarks;
import dev.weir.web.api.dashboard.CompiledChart;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.dashboard.DashboardSummary;
import dev.weir.web.content.ContentStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Lists, reads, stores and deletes dashboards. Thread-safe. */
public final class DashboardService {
  private final ContentStore<Dashboard, LoadedDashboard> store;
  private final DashboardLoader loader;
  private final ChartCompiler compiler;

  public DashboardService(
      ContentStore<Dashboard, LoadedDashboard> store,
      DashboardLoader loader,
      ChartCompiler compiler) {
    this.loader = loader;
    this.compiler = compiler;
    this.store = store;
  }

  /** Lists the dashboards that the caller may view, sorted by title. */
  public List<DashboardSummary> list(Caller caller) {
    Set<String> favourites = store.listFavourites(caller);
    return store.list(caller).stream()
        .map(summary -> summary(caller, summary, favourites))
        .toList();
  }

  /**
   * Returns a dashboard and records the visit.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public DashboardResponse read(Caller caller, String slug) {
    StoredContent stored = store.read(caller, slug);
    return toResponse(caller, stored);
  }

  /**
   * Like {@link #read}, but does not add the dashboard to the caller's recent visits or to the
   * audit log. Used by reconcilers.
   */
  public DashboardResponse readWithoutVisit(Caller caller, String slug) {
    return toResponse(caller, store.readWithoutVisit(caller, slug));
  }

  /**
   * Validates and stores a dashboard. On failure the stored version is unchanged.
   *
   * @param json the Dashboard resource
   * @param version the expected current version; empty to overwrite any version
   * @throws WeirException INVALID_RESOURCE listing all problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, PERMISSION_DENIED, COMMIT_CONFLICT
   */
  public DashboardResponse put(Caller caller, String slug, String json, OptionalLong version) {
    return toResponse(caller, store.put(caller, Slug.parse(slug), json, version));
  }

  /**
   * Performs a dry run of {@link #put}.
   *
   * @param json the Dashboard resource
   * @throws WeirException if {@link #put} would fail
   */
  public void check(Caller caller, String slug, String json) {
    store.check(caller, Slug.parse(slug), json);
  }

  /** Lists the problems that changes to its tables have caused in a dashboard. Runs no query. */
  public List<Problem> listQueryProblems(Caller caller, StoredContent stored) {
    return store.listQueryProblems(caller, stored);
  }

  /**
   * Deletes a dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, String slug) {
    store.delete(caller, Slug.parse(slug));
  }

  /**
   * Lists a dashboard's saved versions, newest first.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public List<VersionResponse> listVersions(Caller caller, String slug) {
    return store.listVersions(caller, Slug.parse(slug));
  }

  /**
   * Returns a saved version of the resource.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public JsonNode readVersion(Caller caller, String slug, long version) {
    return store.readVersion(caller, Slug.parse(slug), version);
  }

  private DashboardResponse toResponse(Caller caller, StoredContent stored) {
    String slug = stored.key().slug();
    ObjectNode document = store.document(stored);
    LoadedDashboard dashboard = LoadedDashboard.parse(stored);
    GuestDisclosure.redactDashboard(caller, document, dashboard.statements());
    return new DashboardResponse(
        slug,
        document,
        store.listFavourites(caller).contains(slug),
        stored.version(),
        caller.describeAuthor(stored.summary().owner()),
        store.isEditable(caller, stored, document),
        document.at("/spec/charts").findValue("structuredQuery") == null
            ? null
            : compile(caller, dashboard),
        ChartMarks.of(dashboard),
        compiler.calendar(dashboard));
  }

  private Map<String, CompiledChart> compile(Caller caller, LoadedDashboard dashboard) {
    Map<String, CompiledChart> charts = new LinkedHashMap<>();
    for (Chart chart : dashboard.spec().charts()) {
      if (chart.structuredQuery() == null) {
        continue;
      }
      try {
        CompiledChart compiled =
            CompiledChart.of(compiler.compile(dashboard, chart.structuredQuery()));
        charts.put(
            chart.name(),
            caller.hasGuestName() ? compiled.forGuest(chart.structuredQuery()) : compiled);
      } catch (WeirException e) {
        charts.put(
            chart.name(), CompiledChart.failed(GuestDisclosure.failure(caller, e).getMessage()));
      }
    }
    return charts;
  }

  /** Finds a chart that no longer matches its model. Runs no query. */
  private Optional<String> findModelProblem(Caller caller, ContentSummary summary) {
    if (summary.identity().references().isEmpty()) {
      return Optional.empty();
    }
    return loader.find(caller.tenant(), summary.key().slug()).stream()
        .flatMap(dashboard -> compile(caller, dashboard).entrySet().stream())
        .filter(chart -> chart.getValue().problem() != null)
        .map(chart -> chart.getKey() + ": " + chart.getValue().problem())
        .findFirst();
  }

  private DashboardSummary summary(Caller caller, ContentSummary summary, Set<String> favourites) {
    String problem =
        store
            .findProblem(caller, summary.key())
            .or(() -> findModelProblem(caller, summary))
            .orElse(null);
    return new DashboardSummary(
        summary.key().slug(),
        summary.title(),
        summary.folder(),
        summary.parts(),
        favourites.contains(summary.key().slug()),
        summary.updatedEpochMillis(),
        problem == null,
        problem,
        summary.owner());
  }
}
