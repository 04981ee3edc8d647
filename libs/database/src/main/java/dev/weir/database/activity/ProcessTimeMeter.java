package dev.weir.database.activity;

import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records the uptime of the standalone server as pod time. The process counts as one pod with all
 * of its cores, divided equally among the clusters that it runs. Thread-safe.
 */
public final class ProcessTimeMeter implements AutoCloseable {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(2);
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final double NANOS_PER_SECOND = 1e9;

  private final Supplier<MetadataDatabase> database;
  private final WarehouseSettingsCache settings;
  private final String tenant;
  private final String fallback;
  private final PeriodicTask task;

  /** The last period by cluster, until it is stored. It is retried unchanged, so it counts once. */
  private final Map<String, PodTimeReading> pending = new HashMap<>();

  private long countedNanos = System.nanoTime();

  /**
   * @param fallback the cluster's name while the warehouse has no settings
   */
  public ProcessTimeMeter(
      Supplier<MetadataDatabase> database,
      WarehouseSettingsCache settings,
      String tenant,
      String fallback) {
    this.database = database;
    this.settings = settings;
    this.tenant = tenant;
    this.fallback = fallback;
    this.task = PeriodicTask.every("process-time", INTERVAL, this::record).startAfter(FIRST_DELAY);
  }

  private synchronized void record() {
    storePending();
    List<String> clusters = listClusters();
    long elapsed = System.nanoTime() - countedNanos;
    long end = System.currentTimeMillis();
    double seconds = elapsed / NANOS_PER_SECOND / clusters.size();
    PodTimeReading period =
        new PodTimeReading(
            end - TimeUnit.NANOSECONDS.toMillis(elapsed),
            end,
            seconds,
            seconds * Runtime.getRuntime().availableProcessors());
    clusters.forEach(cluster -> pending.put(cluster, period));
    countedNanos += elapsed;
    storePending();
  }

  private void storePending() {
    for (String cluster : List.copyOf(pending.keySet())) {
      new PodTimeRepository(database.get()).append(tenant, cluster, pending.get(cluster));
      pending.remove(cluster);
    }
  }

  private List<String> listClusters() {
    WarehouseSettings stored = settings.load();
    return Stream.concat(
            Stream.of(stored.getDefaultCluster().isEmpty() ? fallback : stored.getDefaultCluster()),
            stored.getClustersList().stream()
                .filter(cluster -> !cluster.hasTrino())
                .map(ClusterDefinition::getName))
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    Duration unused = task.runOnce();
    task.stop();
  }
}
