package dev.weir.engine.stream.maintenance;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.task.Action;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.Collector;
import io.prometheus.client.Counter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the tables that streams and dynamic tables commit to. It plans in the gateway, runs
 * merges on the cluster of the commits, and leaves a table alone soon after its last commit.
 * Thread-safe.
 */
public final class StreamMaintenance implements AutoCloseable {
  private final MaintenanceConfig config;
  private final CatalogProvider catalogs;
  private final Caller service;
  private final Merges merges;
  private final StatementHolds holds;
  private final DelayedDeletions deletions;
  private final SnapshotThinner thinner;
  private final Counter failures =
      Counter.build(
              "weir_stream_maintenance_failures_total",
              "Number of failed maintenance steps of streamed and dynamic tables.")
          .create();
  private final Map<TableIdentifier, MaintainedTable> tables = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("table-maintenance").factory());

  /**
   * Creates the maintenance of one gateway.
   *
   * @param writes not called before the first commit
   * @param service an administrator
   */
  public StreamMaintenance(
      MaintenanceConfig config,
      Supplier<WriteServices> writes,
      CatalogProvider catalogs,
      MetaServiceCalls meta,
      ObjectStore store,
      Caller service) {
    this.config = config;
    this.catalogs = catalogs;
    this.service = service;
    this.merges = new Merges(writes, service);
    this.holds = new StatementHolds(store);
    this.deletions = new DelayedDeletions(store);
    this.thinner = new SnapshotThinner(config, meta, holds, deletions);
  }

  /**
   * Starts to protect the snapshots of this gateway's long statements, and to delete the files of
   * removed snapshots.
   *
   * @param snapshotTimes returns when the statements of at least a given age selected their
   *     snapshots
   */
  public void start(Function<Duration, List<Instant>> snapshotTimes) {
    repeat("snapshot-holds", () -> holds.publish(snapshotTimes.apply(config.holdAge())));
    repeat("snapshot-files", () -> deletions.deleteDue(Instant.now()));
  }

  /**
   * Reports a commit. Never blocks.
   *
   * @param cluster the cluster that wrote it; null for the default cluster
   */
  public void afterCommit(TableIdentifier table, @Nullable String cluster) {
    try {
      tables.compute(
          table,
          (name, known) -> {
            MaintainedTable maintained =
                known != null
                    ? known
                    : new MaintainedTable(
                        name,
                        config,
                        () -> catalogs.tables(service).loadTable(name),
                        merges,
                        thinner,
                        failures);
            maintained.committed(cluster);
            if (known == null) {
              maintain(name, maintained);
            }
            return maintained;
          });
    } catch (RejectedExecutionException stopping) {
      // The gateway that commits next continues the maintenance.
    }
  }

  /** Returns an applier that reports its commits. */
  public ChangeApplier around(ChangeApplier applier) {
    return changes -> {
      AppliedChanges applied = applier.apply(changes);
      if (!changes.segments().isEmpty()) {
        afterCommit(changes.table(), changes.cluster());
      }
      return applied;
    };
  }

  /** Returns the metrics, which the caller registers. */
  public Collector metrics() {
    return failures;
  }

  /** Returns whether any table is being maintained. */
  public boolean isActive() {
    return !tables.isEmpty();
  }

  private void maintain(TableIdentifier name, MaintainedTable table) {
    Duration interval = config.planInterval();
    run(
        PeriodicTask.paced(
                "table-maintenance",
                interval,
                () -> step(name, table) ? interval : PeriodicTask.DONE)
            .about(name),
        interval);
  }

  /** Returns whether the table still needs maintenance. */
  private boolean step(TableIdentifier name, MaintainedTable table) {
    return table.step(Instant.now())
        || tables.computeIfPresent(name, (key, same) -> same.hasNewCommit() ? same : null) != null;
  }

  private void repeat(String name, Action<IOException> sweep) {
    Action<Exception> counted =
        () -> {
          try {
            sweep.run();
          } catch (IOException | RuntimeException failure) {
            if (threads.isShutdown()) {
              throw new InterruptedException();
            }
            failures.inc();
            throw failure;
          }
        };
    run(PeriodicTask.every(name, config.sweepInterval(), counted), config.sweepInterval());
  }

  private void run(PeriodicTask task, Duration delay) {
    var unused =
        threads.submit(
            () -> {
              Thread.sleep(delay);
              task.runOnCurrentThread();
              return null;
            });
  }

  @Override
  public void close() {
    threads.shutdownNow();
    merges.close();
  }
}
