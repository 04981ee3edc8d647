package dev.weir.worker;

import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.notebook.CellPreparer;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.report.thumbnail.ThumbnailRenderer;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.JobResultStore;
import dev.weir.worker.export.ChartFileRunner;
import dev.weir.worker.export.ExportRunner;
import dev.weir.worker.maintenance.MaintenancePlanner;
import dev.weir.worker.maintenance.MaintenanceRunner;
import dev.weir.worker.maintenance.ReportSnapshots;
import dev.weir.worker.maintenance.VacuumRunner;
import dev.weir.worker.notebook.CellJobPublisher;
import dev.weir.worker.notebook.NotebookRunner;
import dev.weir.worker.notebook.StopNotifier;
import dev.weir.worker.query.QueryRunner;
import dev.weir.worker.report.ReportRunner;
import dev.weir.worker.report.ThumbnailRunner;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.Worker;
import dev.weir.worker.schedule.Scheduler;
import io.prometheus.client.CollectorRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.Catalog;

/**
 * The worker component: a job worker and a scheduler in one process. Closing it does not close its
 * dependencies.
 */
public final class WorkerNode implements AutoCloseable {
  private final Worker worker;
  private final Scheduler scheduler;

  private WorkerNode(Worker worker, Scheduler scheduler) {
    this.worker = worker;
    this.scheduler = scheduler;
  }

  /**
   * The dependencies of the worker component.
   *
   * @param database the metadata DB
   * @param coordination provides the job queue
   * @param gateway runs all queries
   * @param meta the meta service, for principals and snapshots
   * @param store stores results; opened on first use
   * @param catalog the Iceberg catalog, accessed with the service's own privileges
   * @param reports dependencies for generating and sending reports
   * @param cache receives the thumbnails and exports that web servers read
   */
  public record Ports(
      MetadataDatabase database,
      Coordination coordination,
      QueryGateway gateway,
      MetaServiceBlockingStub meta,
      Supplier<ObjectStore> store,
      Supplier<Catalog> catalog,
      ReportRunner.Dependencies reports,
      SharedCache cache,
      CellPreparer cells) {}

  /**
   * Starts the worker and the scheduler.
   *
   * @param name human-readable name of this worker
   * @param jobsMax maximum number of concurrent jobs
   */
  public static WorkerNode start(String name, int jobsMax, Ports ports, CollectorRegistry metrics) {
    InstantSource clock = InstantSource.system();
    JobAuthorResolver authors = new JobAuthorResolver(ports.meta());
    Worker worker =
        new Worker(
            ports.coordination().jobs(),
            List.of(
                new NotebookRunner(
                    ports.database(),
                    ports.gateway(),
                    authors,
                    ports.cells(),
                    new StopNotifier(authors.users(), ports.reports().settings()),
                    clock),
                new QueryRunner(
                    ports.gateway(),
                    authors,
                    () -> new JobResultStore(ports.store().get()),
                    new CellJobPublisher(ports.database(), ports.coordination().topics())),
                new ExportRunner(
                    ports.gateway(),
                    authors,
                    () -> new JobResultStore(ports.store().get()),
                    ports.cache()),
                new ChartFileRunner(ports.gateway(), authors, ports.reports().writer()),
                new ThumbnailRunner(
                    new ThumbnailRenderer(
                        ports.reports().reader(),
                        ports.reports().writer(),
                        authors.guard(),
                        ports.cache(),
                        clock),
                    authors.users()),
                new ReportRunner(
                    ports.database(),
                    ports.gateway(),
                    authors,
                    ports.reports(),
                    ports.store(),
                    new ReportSnapshots(ports.catalog()),
                    clock),
                new MaintenanceRunner(ports.gateway(), authors, ports.catalog()),
                new VacuumRunner(ports.gateway(), authors)),
            name,
            jobsMax,
            new JobMetrics(metrics, ports.coordination().jobs()),
            ports.database()::requireAvailable);
    MaintenancePlanner maintenance =
        new MaintenancePlanner(ports.meta(), ports.catalog(), ports.coordination().jobs());
    return new WorkerNode(
        worker,
        new Scheduler(
            ports.database(),
            ports.coordination(),
            ports.meta(),
            ports.gateway(),
            maintenance,
            clock));
  }

  @Override
  public void close() {
    scheduler.close();
    worker.close();
  }
}
