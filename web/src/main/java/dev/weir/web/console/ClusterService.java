package dev.weir.web.console;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.web.api.console.ClusterSummary;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Lists and resumes the ComputeClusters that a user may use. Thread-safe. */
public final class ClusterService {
  private final WarehouseSettingsCache settings;
  private final QueryGateway gateway;
  private final Predicate<Caller> isOverBudget;

  public ClusterService(
      WarehouseSettingsCache settings, QueryGateway gateway, Predicate<Caller> isOverBudget) {
    this.settings = settings;
    this.gateway = gateway;
    this.isOverBudget = isOverBudget;
  }

  /**
   * Resumes a cluster for a user who is about to query it, unless a budget would refuse the query.
   */
  public void wake(Caller caller, String name) {
    settings.clusterAccess().require(caller, name);
    if (!isOverBudget.test(caller)) {
      gateway.expectQuery(name, Duration.ZERO);
    }
  }

  /** Lists the clusters by name. The list is empty if no ComputeCluster has been applied. */
  public List<ClusterSummary> list(Caller caller) {
    ClusterAccess access = settings.clusterAccess();
    String defaultName = access.findSubstitute(caller).orElse(settings.load().getDefaultCluster());
    return access.listUsable(caller).stream()
        .map(
            cluster -> new ClusterSummary(cluster.getName(), cluster.getName().equals(defaultName)))
        .toList();
  }
}
