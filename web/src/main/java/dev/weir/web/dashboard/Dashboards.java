package dev.weir.web.dashboard;

import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.ChartLinks;
import dev.weir.content.dashboard.DashboardChartSource;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentStore;
import dev.weir.web.model.FieldLister;
import java.time.InstantSource;

/**
 * The dashboard services, which share one dashboard cache.
 *
 * @param service lists, reads, stores and deletes dashboards
 * @param loader provides parsed dashboards
 * @param charts serves chart data
 * @param warmer prepares the cluster of an opened dashboard
 * @param options serves filter options
 * @param drills serves drill-downs
 * @param links resolves the links of marks
 * @param compiler turns charts into queries
 * @param reports loads charts for reports
 */
public record Dashboards(
    DashboardService service,
    DashboardLoader loader,
    ChartDataService charts,
    DashboardWarmer warmer,
    FilterOptionService options,
    DrillService drills,
    ChartLinks links,
    ChartCompiler compiler,
    DashboardChartSource reports) {

  /**
   * Creates the services.
   *
   * @param publicUrl base URL of the web UI, without a trailing slash
   */
  public static Dashboards create(
      QueryGateway gateway,
      CatalogService catalog,
      String publicUrl,
      ContentCache<LoadedDashboard> cache,
      SourceResolver sources,
      ContentStore.Dependencies dependencies) {
    DashboardLoader loader = new DashboardLoader(cache);
    ChartCompiler compiler = new ChartCompiler(sources, gateway);
    DashboardValidator validator =
        new DashboardValidator(gateway, catalog, compiler, loader, publicUrl);
    ContentStore<Dashboard, LoadedDashboard> store =
        new ContentStore<>(ContentKind.DASHBOARD, Dashboard.class, validator, cache, dependencies);
    return new Dashboards(
        new DashboardService(store, loader, compiler),
        loader,
        new ChartDataService(loader, compiler, gateway, dependencies.health()),
        new DashboardWarmer(loader, compiler, gateway),
        new FilterOptionService(loader, compiler, gateway),
        new DrillService(loader, compiler, gateway, new FieldLister(gateway, catalog)),
        new ChartLinks(loader, compiler),
        compiler,
        new DashboardChartSource(loader, compiler));
  }

  /** Creates the thumbnail service, which uses the report renderer. */
  public ThumbnailService thumbnails(
      CatalogService catalog, OutputGuard guard, ThumbnailService.Rendering rendering) {
    return new ThumbnailService(
        loader, compiler.sources(), catalog, guard, rendering, InstantSource.system());
  }
}
