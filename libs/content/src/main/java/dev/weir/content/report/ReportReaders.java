package dev.weir.content.report;

import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.DashboardChartSource;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.NotebookChartSource;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.report.rows.ReportReader;
import java.time.InstantSource;

/** Creates the {@link ReportReader} that sends, validates and downloads reports. */
public final class ReportReaders {
  private ReportReaders() {}

  /**
   * Returns a report reader that checks on every run whether the stored dashboard or notebook has
   * changed.
   */
  public static ReportReader create(
      QueryGateway gateway, MetadataDatabase database, WarehouseSettingsCache settings) {
    ContentRepository repository = new ContentRepository(database);
    InstantSource clock = InstantSource.system();
    ContentCache<LoadedDashboard> dashboards =
        new ContentCache<>(repository, ContentKind.DASHBOARD, LoadedDashboard::parse, clock, 0);
    ContentCache<StoredContent> notebooks =
        new ContentCache<>(repository, ContentKind.NOTEBOOK, stored -> stored, clock, 0);
    SourceResolver sources = SourceResolver.ofDatabase(database, settings::load);
    return new ReportReader(
        gateway,
        new DashboardChartSource(
            new DashboardLoader(dashboards), new ChartCompiler(sources, gateway)),
        new NotebookChartSource(gateway, notebooks, sources));
  }
}
