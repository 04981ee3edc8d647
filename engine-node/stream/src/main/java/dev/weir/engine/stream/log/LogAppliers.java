package dev.weir.engine.stream.log;

import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ChangedObject.Kind;
import dev.weir.contracts.meta.v1.ListActiveLogsRequest;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.command.Backlogs;
import dev.weir.engine.stream.lease.LeasedWork;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.segment.SegmentStore;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/** The work that applies table logs: one task per active log, named by the table's UUID. */
public final class LogAppliers implements LeasedWork {
  /**
   * The services that an applier uses.
   *
   * @param tables loads the current version of a table, without privilege checks
   */
  public record Dependencies(
      Function<TableIdentifier, Table> tables,
      ChangeApplier changes,
      SegmentStore segments,
      LogLimits limits,
      LogMetrics metrics) {}

  private final MetaStreamCalls meta;
  private final String tenant;
  private final Dependencies dependencies;
  private volatile Map<String, LogStatus> active = Map.of();
  private volatile boolean wasActive;

  public LogAppliers(MetaServiceBlockingStub meta, String tenant, Dependencies dependencies) {
    this.meta = new MetaStreamCalls(meta);
    this.tenant = tenant;
    this.dependencies = dependencies;
  }

  @Override
  public Set<String> names() {
    ListActiveLogsRequest request = ListActiveLogsRequest.newBuilder().setTenant(tenant).build();
    wasActive = !active.isEmpty();
    active =
        meta.call(stub -> stub.listActiveLogs(request)).getLogsList().stream()
            .collect(Collectors.toMap(log -> log.getTable().getUuid(), log -> log));
    dependencies.metrics().setActiveLogs(active.values());
    return active.keySet();
  }

  /** UNDROP makes a log with a backlog active again. */
  @Override
  public boolean isAffectedBy(MetaChanges changes) {
    return changes.unknown()
        || changes.objects().stream()
            .filter(
                object -> object.getKind() == Kind.LOG || object.getKind() == Kind.DROPPED_TABLE)
            .anyMatch(object -> !isActive(object.getName()));
  }

  /**
   * A log becomes inactive with time. One more call follows, because an append during the last call
   * was taken for an append to an active log.
   */
  @Override
  public boolean needsPolling() {
    return wasActive || !active.isEmpty();
  }

  /** Returns whether the last call of {@link #names} listed a table. */
  public boolean isActive(String tableUuid) {
    return active.containsKey(tableUuid);
  }

  /** In standalone mode, the applier's thread calls DuckDB. */
  @Override
  public Thread.Builder threadBuilder() {
    return Thread.ofPlatform().daemon();
  }

  @Override
  public void run(String tableUuid) throws InterruptedException {
    LogStatus log = active.get(tableUuid);
    if (log == null) {
      return;
    }
    try {
      new LogApplier(meta, dependencies, log).run();
    } finally {
      dependencies.metrics().removeInterval(tableUuid);
    }
  }

  /** Creates the service that applies backlogs ahead of statements. */
  public Backlogs newBacklogs() {
    return new LogBacklogs(meta, tenant, dependencies);
  }
}
