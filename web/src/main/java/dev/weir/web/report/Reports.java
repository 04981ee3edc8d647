package dev.weir.web.report;

import dev.weir.content.ContentCache;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.report.Report;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentRepository;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.ReportRunRepository;
import dev.weir.queue.JobQueue;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportReader;
import dev.weir.web.content.ContentStore;
import java.time.InstantSource;

/**
 * The report service, with the reader and writer that it shares with thumbnails.
 *
 * @param service lists, reads, stores, deletes and runs reports
 * @param reader runs a report's queries as a user
 * @param writer writes the results to files
 */
public record Reports(ReportService service, ReportReader reader, DocumentWriter writer) {

  /** Creates the report services. */
  public static Reports create(
      QueryGateway gateway,
      ChartSource dashboards,
      ChartSource notebooks,
      ContentStore.Dependencies dependencies,
      MetadataDatabase database,
      JobQueue queue,
      OutputGuard guard,
      long recheckMillis) {
    InstantSource clock = InstantSource.system();
    ReportReader reader = new ReportReader(gateway, dashboards, notebooks);
    DocumentWriter writer = new DocumentWriter();
    ContentCache<Report> cache =
        new ContentCache<>(
            new ContentRepository(database),
            ContentKind.REPORT,
            ReportService::report,
            clock,
            recheckMillis);
    ReportValidator validator = new ReportValidator(gateway, dashboards, notebooks);
    ContentStore<Report, Report> store =
        new ContentStore<>(
            ContentKind.REPORT, Report.class, validator::validate, cache, dependencies);
    return new Reports(
        new ReportService(
            store, cache, new ReportRunRepository(database), queue, guard, reader, writer, clock),
        reader,
        writer);
  }
}
