package dev.weir.worker;

import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.KeptResults;
import dev.weir.worker.export.ExportRunner;
import dev.weir.worker.maintenance.UpkeepPlanner;
import dev.weir.worker.maintenance.UpkeepRunner;
import dev.weir.worker.maintenance.VacuumRunner;
import dev.weir.worker.notebook.CellRuns;
import dev.weir.worker.notebook.NotebookRunner;
import dev.weir.worker.query.QueryRunner;
import dev.weir.worker.report.ReportRunner;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.Owners;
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
   */
  public record Ports(
      MetadataDatabase database,
      Coordination coordination,
      QueryGateway gateway,
      MetaServiceBlockingStub meta,
      Supplier<ObjectStore> store,
      Supplier<Catalog> catalog,
      ReportRunner.Parts reports) {}

  /**
   * Starts the worker and the scheduler.
   *
   * @param name human-readable name of this worker
   * @param jobsMax maximum number of concurrent jobs
   */
  public static WorkerNode start(String name, int jobsMax, Ports ports, CollectorRegistry metrics) {
    InstantSource clock = InstantSource.system();
    Owners owners = new Owners(ports.meta());
    Worker worker =
        new Worker(
            ports.coordination().jobs(),
            List.of(
                new NotebookRunner(ports.database(), ports.gateway(), owners, clock),
                new QueryRunner(
                    ports.gateway(),
                    owners,
                    () -> new KeptResults(ports.store().get()),
                    new CellRuns(ports.database(), ports.coordination().topics())),
                new ExportRunner(
                    ports.gateway(), owners, () -> new KeptResults(ports.store().get())),
                new ReportRunner(
                    ports.database(),
                    ports.gateway(),
                    owners,
                    ports.reports(),
                    ports.store(),
                    clock),
                new UpkeepRunner(ports.gateway(), owners, ports.catalog()),
                new VacuumRunner(ports.gateway(), owners)),
            name,
            jobsMax,
            new JobMetrics(metrics, ports.coordination().jobs()),
            ports.database()::requireAvailable);
    UpkeepPlanner upkeep =
        new UpkeepPlanner(ports.meta(), ports.catalog(), ports.coordination().jobs());
    return new WorkerNode(
        worker, new Scheduler(ports.database(), ports.coordination(), ports.meta(), upkeep, clock));
  }

  @Override
  public void close() {
    scheduler.close();
    worker.close();
  }
}
