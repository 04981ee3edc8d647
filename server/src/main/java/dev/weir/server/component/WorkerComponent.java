package dev.weir.server.component;

import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.content.report.ReportReaders;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.report.document.DocumentWriter;
import dev.weir.worker.WorkerNode;
import dev.weir.worker.report.AccountMail;
import dev.weir.worker.report.ReportDeliveryConfig;
import dev.weir.worker.report.ReportRunner;
import io.prometheus.client.CollectorRegistry;
import java.util.List;

/**
 * Starts the worker and the scheduler. They need the metadata DB and a gateway, but not the web
 * component.
 */
public final class WorkerComponent {
  private WorkerComponent() {}

  /**
   * Starts the worker and the scheduler. The caller closes the returned node.
   *
   * @param httpPort the port of this process, for links in reports in standalone mode
   */
  public static WorkerNode start(
      ServerSettings settings,
      ProcessComponents adapters,
      int httpPort,
      CollectorRegistry metrics) {
    ServerConfig config = settings.config();
    MetadataDatabase database = adapters.metadata().database();
    QueryGateway gateway = adapters.gateway();
    WarehouseSettingsCache warehouse = new WarehouseSettingsCache(adapters.meta());
    return WorkerNode.start(
        config.pod().orElse("process-" + ProcessHandle.current().pid()),
        config.jobsMax(),
        new WorkerNode.Ports(
            database,
            adapters.metadata().coordination(),
            gateway,
            adapters.meta(),
            adapters::store,
            () -> adapters.catalog().open(),
            new ReportRunner.Dependencies(
                ReportReaders.create(gateway, database, warehouse),
                new DocumentWriter(adapters.cache()),
                delivery(settings, httpPort)),
            adapters.cache(),
            new CellCompiler(SourceResolver.ofDatabase(database, warehouse::load))),
        metrics);
  }

  /** Returns the sender of invitations and sign-in links, which needs no running worker. */
  public static AccountMail accountMail(ServerSettings settings, int httpPort) {
    return new AccountMail(delivery(settings, httpPort));
  }

  private static ReportDeliveryConfig delivery(ServerSettings settings, int httpPort) {
    ServerConfig config = settings.config();
    return new ReportDeliveryConfig(
        config.mail().server().orElse(null),
        config.mail().from().orElse(null),
        settings.secrets(),
        config.webhook().allow().orElse(List.of()),
        settings.publicUrl(httpPort));
  }
}
