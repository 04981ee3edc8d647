package dev.weir.web.console;

import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.web.api.console.ClusterSummary;
import java.time.Duration;
import java.util.List;

/** Lists the warehouse's ComputeClusters. Every user may use every cluster. Thread-safe. */
public final class ClusterService {
  private final WarehouseSettingsCache settings;
  private final QueryGateway gateway;

  public ClusterService(WarehouseSettingsCache settings, QueryGateway gateway) {
    this.settings = settings;
    this.gateway = gateway;
  }

  /** Resumes a cluster for a user who is about to query it. Every user may query every cluster. */
  public void wake(String name) {
    gateway.expectQuery(name, Duration.ZERO);
  }

  /** Lists the clusters by name. The list is empty if no ComputeCluster has been applied. */
  public List<ClusterSummary> list() {
    WarehouseSettings stored = settings.load();
    return stored.getClustersList().stream()
        .map(
            cluster ->
                new ClusterSummary(
                    cluster.getName(), cluster.getName().equals(stored.getDefaultCluster())))
        .toList();
  }
}
