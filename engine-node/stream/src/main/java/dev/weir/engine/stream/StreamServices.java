package dev.weir.engine.stream;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.command.Backlogs;
import dev.weir.engine.stream.lease.LeasedTasks;
import dev.weir.engine.stream.log.LogAppliers;
import dev.weir.engine.stream.log.LogLimits;
import dev.weir.engine.stream.log.LogMetrics;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.stream.meta.ChangeFeed;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.util.UUID;

/** The services for streams and dynamic tables of one gateway, in both modes. Thread-safe. */
public final class StreamServices implements AutoCloseable {
  /**
   * The components that the services use. The caller retains ownership of all of them.
   *
   * @param applier not called before {@link #start}
   * @param service the identity of background work
   * @param onlyGateway whether no other gateway can be running, so that this process may take over
   *     the leases of its predecessor at once
   */
  public record Dependencies(
      MetaServiceBlockingStub meta,
      ObjectStore store,
      CatalogProvider catalogs,
      ChangeApplier applier,
      Caller service,
      boolean onlyGateway,
      CollectorRegistry metrics) {}

  private final MetaRecords records;
  private final LeasedTasks tasks;
  private final SegmentStore segments;
  private final ChangeApplier applier;
  private final StreamLog log;
  private final Backlogs backlogs;
  private volatile ChangeFeed.Subscription changes = () -> {};

  /** Creates the services. No task runs before {@link #start}. */
  public StreamServices(Dependencies dependencies, LogLimits limits) {
    MetaServiceBlockingStub meta = dependencies.meta();
    Caller service = dependencies.service();
    this.records = new MetaRecords(meta, service.tenant());
    this.tasks =
        new LeasedTasks(
            meta,
            dependencies.onlyGateway() ? "standalone" : UUID.randomUUID().toString(),
            dependencies.onlyGateway()
                ? LeasedTasks.Timing.ONLY_GATEWAY
                : LeasedTasks.Timing.DEFAULT);
    this.segments = new SegmentStore(dependencies.store());
    this.applier = dependencies.applier();
    LogMetrics metrics = new LogMetrics(dependencies.metrics());
    LogAppliers appliers =
        new LogAppliers(
            meta,
            service.tenant(),
            new LogAppliers.Dependencies(
                name -> dependencies.catalogs().tables(service).loadTable(name),
                applier,
                segments,
                limits,
                metrics));
    tasks.register("log", appliers);
    this.backlogs = appliers.newBacklogs();
    this.log =
        new StreamLog(
            meta,
            service.tenant(),
            segments,
            limits,
            metrics,
            table -> {
              if (!appliers.isActive(table)) {
                tasks.wake();
              }
            });
  }

  /** Starts the background work. Call it once the engine accepts statements. */
  public void start() {
    changes = records.changes().subscribe(tasks::changed);
    tasks.start();
  }

  public MetaRecords records() {
    return records;
  }

  public LeasedTasks tasks() {
    return tasks;
  }

  public ChangeApplier applier() {
    return applier;
  }

  public Backlogs backlogs() {
    return backlogs;
  }

  public StreamLog log() {
    return log;
  }

  /** Stops the background work. Call it before the engine is closed. */
  @Override
  public void close() {
    changes.close();
    tasks.close();
  }
}
