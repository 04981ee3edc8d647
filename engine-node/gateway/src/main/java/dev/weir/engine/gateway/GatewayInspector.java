package dev.weir.engine.gateway;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.DemandSnapshot;
import java.util.List;
import java.util.Objects;

/** Reports the load on a gateway. Takes no admission slot, so it causes no demand. Stateless. */
final class GatewayInspector {
  private GatewayInspector() {}

  static GatewayReport report(Clusters clusters, QueryRegistry registry, Caller caller) {
    String defaultName = clusters.definitions().resolve(null);
    List<GatewayReport.ClusterShare> shares =
        clusters.definitions().names().stream()
            .map(name -> share(clusters, name, name.equals(defaultName)))
            .toList();
    List<ClusterQuery> active = registry.listActive(caller, GatewayReport.QUERIES_MAX + 1);
    return new GatewayReport(
        null,
        shares,
        active.stream().limit(GatewayReport.QUERIES_MAX).toList(),
        active.size() > GatewayReport.QUERIES_MAX,
        clusters.localCache());
  }

  private static GatewayReport.ClusterShare share(
      Clusters clusters, String name, boolean isDefault) {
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
}
