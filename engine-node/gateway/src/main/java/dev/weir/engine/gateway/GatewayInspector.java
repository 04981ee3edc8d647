package dev.weir.engine.gateway;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.tracking.QueryRegistry;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.DemandSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports the load on a gateway. Takes no admission slot, so it causes no demand. Thread-safe. */
public final class GatewayInspector {
  private final Clusters clusters;
  private final QueryRegistry registry;

  GatewayInspector(Clusters clusters, QueryRegistry registry) {
    this.clusters = clusters;
    this.registry = registry;
  }

  GatewayReport report(Caller caller) {
    String defaultName = clusters.definitions().resolve(null);
    List<GatewayReport.ClusterShare> shares =
        clusters.definitions().names().stream()
            .map(name -> share(name, name.equals(defaultName)))
            .toList();
    List<ClusterQuery> active = registry.listActive(caller, GatewayReport.QUERIES_MAX + 1);
    return new GatewayReport(
        null,
        shares,
        active.stream().limit(GatewayReport.QUERIES_MAX).toList(),
        active.size() > GatewayReport.QUERIES_MAX,
        clusters.localCache());
  }

  private GatewayReport.ClusterShare share(String name, boolean isDefault) {
    DemandSnapshot demand = clusters.find(name).demand();
    ClusterLimits limits = clusters.definitions().limits(name);
    int nodes = demand.nodes();
    if (limits.isTrino()) {
      // In standalone mode, the demand counts an attached Trino as one node, even if it is down.
      clusters.trino().workers().awaitRefresh(Objects.requireNonNull(limits.definition()));
      nodes = clusters.trino().workers().count(name);
    }
    return new GatewayReport.ClusterShare(
        name,
        isDefault,
        limits.isTrino(),
        nodes,
        demand.running(),
        demand.queued(),
        limits.concurrentQueriesMax());
  }

  /** Returns the current demand on each cluster. */
  public List<DemandSnapshot> demand() {
    return clusters.all().stream().map(Cluster::demand).toList();
  }

  /**
   * Returns the state of every cluster of the warehouse, sorted by name. May call the meta service.
   */
  public List<ClusterDirectory.Cluster> clusters() {
    return clusters.definitions().names().stream()
        .map(name -> describe(clusters.find(name)))
        .toList();
  }

  private static ClusterDirectory.Cluster describe(Cluster cluster) {
    DemandSnapshot demand = cluster.demand();
    String active = cluster.runner().isInStandby() ? "Standby" : "Running";
    return new ClusterDirectory.Cluster(
        demand.cluster(),
        demand.nodes(),
        demand.nodes() > 0 ? active : "Suspended",
        demand.running(),
        demand.queued());
  }

  /**
   * Returns the times at which the running statements of at least an age selected their snapshots:
   * a query does so when it is submitted, and a write when it leaves the queue.
   */
  public List<Instant> snapshotTimes(Duration ageMin) {
    Instant latest = Instant.now().minus(ageMin);
    List<Instant> times = new ArrayList<>();
    for (TrackedQuery query : registry.running()) {
      Instant submitted = query.context().submitted();
      if (!submitted.isAfter(latest)) {
        times.add(submitted);
        times.add(submitted.plus(query.meter().stats().queuedMicros(), ChronoUnit.MICROS));
      }
    }
    return times;
  }

  /** Returns the nodes of a cluster that own a table. May call the meta service. */
  public ClusterDirectory.Owners owners(
      @Nullable String cluster, String tableUuid, int replication) {
    return clusters.find(cluster).runner().owners(tableUuid, replication);
  }
}
