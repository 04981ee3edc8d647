package dev.weir.server.component;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.ActivityMetrics;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.ProcessTimeMeter;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.jdbc.DatabaseKind;
import dev.weir.queue.Coordination;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.queue.database.LeftoverJobs;
import dev.weir.queue.redis.RedisCoordination;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the metadata DB and the services built on it, which all components of a process share. The
 * database is opened on first use, so the gateway and the meta service can start and serve requests
 * while it is unavailable. Thread-safe.
 */
public final class MetadataComponent implements AutoCloseable {
  private final Lifecycle lifecycle = new Lifecycle();
  private final Supplier<MetadataDatabase> database;
  private final Supplier<Coordination> coordination;
  private final Supplier<MetadataDatabase> forLogs;
  private final AuditLog audit;
  private final QueryHistory history;

  public MetadataComponent(
      ServerSettings settings, DatabaseConfig config, CollectorRegistry metrics) {
    this.database = lifecycle.addLazily(() -> MetadataDatabase.open(config));
    this.coordination = lifecycle.addLazily(() -> coordination(database.get(), settings.redis()));
    this.forLogs = () -> requireSpace(database.get(), settings.data());
    this.audit = lifecycle.add(new AuditLog(forLogs, InstantSource.system()));
    this.history = lifecycle.add(new QueryHistory(forLogs, audit));
    metrics.register(new ActivityMetrics(audit, history));
  }

  /**
   * Fails if the disk is almost full, to leave the remaining space of the embedded database to
   * users' changes. Query history and audit entries then stay buffered in memory.
   */
  private static MetadataDatabase requireSpace(MetadataDatabase database, Path data) {
    if (database.kind() == DatabaseKind.H2
        && data.toFile().getUsableSpace() < MetadataDatabase.DISK_RESERVE_BYTES) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "The query history and the audit log cannot be updated: the disk is almost full.",
          "Free up space in the data directory. The buffered query history and audit"
              + " entries will then be written.");
    }
    return database;
  }

  private static Coordination coordination(MetadataDatabase database, @Nullable RedisConfig redis) {
    QueueLimits limits = QueueLimits.standard();
    return redis == null
        ? new DatabaseCoordination(database, limits)
        : new RedisCoordination(redis, limits, new LeftoverJobs(database));
  }

  /**
   * Returns the database, opening it on first use.
   *
   * @throws WeirException as for {@link MetadataDatabase#open}
   */
  public MetadataDatabase database() {
    return database.get();
  }

  /** Returns the service for jobs, locks and messages between processes. */
  public Coordination coordination() {
    return coordination.get();
  }

  /**
   * Starts to record this process's uptime as the pod time of its clusters. The caller closes the
   * meter.
   */
  public ProcessTimeMeter meterProcess(MetaServiceBlockingStub meta, String cluster) {
    return new ProcessTimeMeter(
        forLogs, new WarehouseSettingsCache(meta), ProcessComponents.SERVICE.tenant(), cluster);
  }

  public AuditLog audit() {
    return audit;
  }

  public QueryHistory history() {
    return history;
  }

  /**
   * Registers an object that uses the metadata DB and must be closed before it. The object's owner
   * may close it too.
   */
  public void addDependent(AutoCloseable dependent) {
    lifecycle.add(dependent);
  }

  /** Writes the buffered history and audit entries. */
  public void flush() {
    history.flush();
    audit.flush();
  }

  /** Reports whether the database currently responds. */
  public ComponentStatus checkDatabase() {
    try {
      return new ComponentStatus("metadata DB", true, database().checkReady());
    } catch (WeirException e) {
      return new ComponentStatus("metadata DB", false, e.getMessage());
    }
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
