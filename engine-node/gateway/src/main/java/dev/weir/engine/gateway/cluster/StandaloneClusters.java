package dev.weir.engine.gateway.cluster;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.contracts.task.OnDemandTask;
import dev.weir.engine.gateway.trino.TrinoRunner;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.StatementRunner;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters of standalone mode. Each ComputeCluster has its own queue and limits; all run their
 * queries in this process or in an attached Trino. Thread-safe.
 */
public final class StandaloneClusters implements Clusters {
  /**
   * The interval at which cluster limits are reloaded. It bounds how long queued queries take to
   * benefit from a raised limit.
   */
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(200);

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

  private final ClusterDefinitions definitions;
  private final StatementRunner runner;
  private final Supplier<CacheUsage> caches;
  private final TrinoRunner trino;
  private final WorkMeter meter;
  private final EngineConfig.Admission defaults;

  /** The fallback cluster, which runs commands, and also queries while no ComputeCluster exists. */
  private final Cluster shared;

  private final Map<String, Cluster> defined = new ConcurrentHashMap<>();
  private final OnDemandTask refresher;

  /**
   * Creates the clusters.
   *
   * @param runner closed with this object
   * @param trino closed with this object
   */
  public StandaloneClusters(
      EngineConfig config,
      ClusterDefinitions definitions,
      StatementRunner runner,
      Supplier<CacheUsage> caches,
      TrinoRunner trino,
      WorkMeter meter) {
    this.meter = meter;
    this.trino = trino;
    this.definitions = definitions;
    this.runner = runner;
    this.caches = caches;
    this.defaults = config.admission();
    this.shared =
        new Cluster(
            config.cluster(),
            new AdmissionController(defaults.runningMax(), defaults.queuedMax()),
            runner,
            () -> 1);
    this.refresher =
        new OnDemandTask("cluster-limits", REFRESH_INTERVAL, IDLE_INTERVAL, this::refresh).start();
  }

  @Override
  public ClusterDefinitions definitions() {
    return definitions;
  }

  @Override
  public Cluster find(@Nullable String name) {
    String resolved = definitions.resolve(name);
    if (definitions.limits(resolved).definition() == null) {
      return new Cluster(resolved, shared.admission(), runner, () -> 1);
    }
    Cluster cluster = defined.computeIfAbsent(resolved, this::open);
    cluster.admission().capacityChanged();
    refresher.demand();
    return cluster;
  }

  private Cluster open(String name) {
    return new Cluster(
        name, new AdmissionController(() -> definitions.limits(name), () -> 1), runner, () -> 1);
  }

  private boolean refresh() {
    for (Cluster cluster : defined.values()) {
      AdmissionController admission = cluster.admission();
      if (admission.queued() > 0) {
        definitions.refresh();
        admission.capacityChanged();
      } else if (admission.running() == 0 && definitions.isDeleted(cluster.name())) {
        defined.remove(cluster.name());
      }
    }
    return defined.values().stream().anyMatch(cluster -> cluster.admission().idle().isZero());
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public TrinoRunner trino() {
    return trino;
  }

  @Override
  public Collection<Cluster> all() {
    return Stream.concat(Stream.of(shared), defined.values().stream()).toList();
  }

  @Override
  public CacheUsage localCache() {
    return caches.get();
  }

  @Override
  public AdmissionController commands() {
    return shared.admission();
  }

  @Override
  public int threadsMax() {
    return definitions.hasClusters() ? THREADS_MAX : defaults.runningMax() + defaults.queuedMax();
  }

  @Override
  public void close() {
    refresher.close();
    runner.close();
    trino.close();
  }
}
