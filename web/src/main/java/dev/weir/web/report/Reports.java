package dev.weir.web.report;

import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.report.Report;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.database.schedule.ScheduleRepository;
import dev.weir.queue.JobQueue;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportReader;
import dev.weir.web.api.report.ReportingSettings;
import dev.weir.web.content.ContentStore;
import java.time.InstantSource;

/**
 * The report service, and the reader and writer for thumbnails.
 *
 * @param service lists, reads, stores, deletes and runs reports
 * @param subscriptions lists a user's subscriptions and stores opt-outs
 * @param form predicts the behavior of a report that is being edited
 * @param reader runs a report's queries as a user
 * @param writer writes the results to files
 */
public record Reports(
    ReportService service,
    SubscriptionService subscriptions,
    ReportFormService form,
    ReportReader reader,
    DocumentWriter writer) {

  /** The external dependencies of the report services. */
  public record Ports(
      QueryGateway gateway,
      MetadataDatabase database,
      JobQueue queue,
      UserDirectory users,
      AuditLog audit,
      SharedCache cache) {}

  /**
   * Creates the report services.
   *
   * @param current reads the content of reports without the delay of this server's caches, which
   *     may still hold an earlier object of the same name
   */
  public static Reports create(
      WebConfig config,
      Ports ports,
      ChartSource dashboards,
      ChartSource notebooks,
      ReportReader current,
      ContentStore.Dependencies dependencies,
      OutputGuard guard) {
    QueryGateway gateway = ports.gateway();
    MetadataDatabase database = ports.database();
    ContentRepository contents = new ContentRepository(database);
    ReportSubscribers subscribers = new ReportSubscribers(database, ports.users());
    InstantSource clock = InstantSource.system();
    ReportReader reader = new ReportReader(gateway, dashboards, notebooks);
    DocumentWriter writer = new DocumentWriter(ports.cache());
    ContentCache<Report> cache =
        new ContentCache<>(
            contents,
            ContentKind.REPORT,
            ReportService::report,
            clock,
            config.contentRecheckMillis());
    ReportValidator validator =
        new ReportValidator(gateway, contents, current, subscribers, dependencies.teams());
    ContentStore<Report, Report> store =
        new ContentStore<>(ContentKind.REPORT, Report.class, validator, cache, dependencies);
    return new Reports(
        new ReportService(
            store,
            cache,
            database,
            subscribers,
            ports.queue(),
            guard,
            current,
            writer,
            ports.audit()),
        new SubscriptionService(
            cache, contents, new ScheduleRepository(database), subscribers, ports.audit(), clock),
        new ReportFormService(
            gateway,
            dashboards,
            notebooks,
            contents,
            subscribers,
            new ReportingSettings(config.mailConfigured())),
        reader,
        writer);
  }
}
