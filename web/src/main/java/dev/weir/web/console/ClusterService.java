package dev.weir.web.console;

import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.web.api.console.ClusterSummary;
import java.util.List;

/** Lists the warehouse's ComputeClusters. Every user may use every cluster. Thread-safe. */
public final class ClusterService {
  private final WarehouseSettingsCache settings;

  public ClusterService(WarehouseSettingsCache settings) {
    this.settings = settings;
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
