package dev.weir.web.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.DashboardLibrary;
import dev.weir.content.dashboard.DashboardReports;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.database.ContentKind;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportReader;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentShelf;
import java.time.InstantSource;

/**
 * The dashboard services, which share one dashboard cache.
 *
 * @param service lists, reads, stores and deletes dashboards
 * @param charts serves chart data
 * @param options serves filter options
 * @param reports loads charts for reports
 */
public record Dashboards(
    DashboardService service,
    ChartDataService charts,
    FilterOptionService options,
    ChartSource reports) {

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
      ContentShelf.Parts parts) {
    DashboardAssessor assessor = new DashboardAssessor(gateway, catalog, publicUrl);
    ContentShelf<Dashboard, LoadedDashboard> shelf =
        new ContentShelf<>(ContentKind.DASHBOARD, Dashboard.class, assessor::assess, cache, parts);
    DashboardLibrary library = new DashboardLibrary(cache);
    return new Dashboards(
        new DashboardService(shelf),
        new ChartDataService(library, gateway, parts.health()),
        new FilterOptionService(library, gateway),
        new DashboardReports(library));
  }

  /** Creates the thumbnail service, which uses the report renderer. */
  public Thumbnails thumbnails(
      DashboardLibrary library,
      CatalogService catalog,
      OutputGuard guard,
      ReportReader reader,
      DocumentWriter writer) {
    return new Thumbnails(library, catalog, guard, reports, reader, writer, InstantSource.system());
  }
}
