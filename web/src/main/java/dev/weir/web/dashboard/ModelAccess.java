package dev.weir.web.dashboard;

import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.caller.Caller;
import dev.weir.crds.dashboard.Chart;
import dev.weir.database.content.ContentSummary;
import org.jspecify.annotations.Nullable;

/** Decides who may put a model on a dashboard. */
final class ModelAccess {
  private ModelAccess() {}

  /**
   * Checks that the caller may view a chart's model, or that the stored dashboard already uses it,
   * so that editors of a dashboard can save it without access to its models.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  static void require(
      SourceResolver sources,
      DashboardLoader dashboards,
      Caller caller,
      LoadedDashboard edited,
      Chart chart) {
    if (chart.structuredQuery() != null) {
      requireModel(sources, dashboards, caller, edited, chart.structuredQuery().model());
    }
  }

  /** Like {@link #require}, for the models that the dashboard's filters target. */
  static void requireForFilters(
      SourceResolver sources, DashboardLoader dashboards, Caller caller, LoadedDashboard edited) {
    edited.spec().filters().stream()
        .flatMap(filter -> filter.targets().stream())
        .forEach(target -> requireModel(sources, dashboards, caller, edited, target.model()));
  }

  private static void requireModel(
      SourceResolver sources,
      DashboardLoader dashboards,
      Caller caller,
      LoadedDashboard edited,
      @Nullable String name) {
    if (name == null) {
      return;
    }
    ContentSummary model = sources.loadModel(edited, name).stored().summary();
    if (!model.mayRead(caller)
        && dashboards.findEditable(caller, edited.slug().text()).stream()
            .flatMap(stored -> sources.listModels(stored).stream())
            .noneMatch(used -> used.id().equals(model.id()))) {
      throw SourceResolver.noModel(name);
    }
  }
}
