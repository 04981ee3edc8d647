package dev.weir.operator.scaling;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.Standby;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.scaling.StandbyState.Problem;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the requests of a cluster's last pod while its node is in standby, and restores them
 * afterwards. The node enters and leaves standby by itself, so no query waits for this class.
 * Thread-safe, but calls for the same cluster must not overlap.
 */
public final class StandbyScaler {
  private static final int CLUSTERS_MAX = 10_000;

  private final DemandFeed feed;
  private final NodeDrainer nodes;
  private final PodResizer resizer;

  /** The UIDs of clusters without a lowered pod, whose pods need not be listed for every query. */
  private final Set<String> restored = ConcurrentHashMap.newKeySet();

  public StandbyScaler(DemandFeed feed, NodeDrainer nodes, PodResizer resizer) {
    this.feed = feed;
    this.nodes = nodes;
    this.resizer = resizer;
  }

  /**
   * Resizes the cluster's pods as needed. Returns null if it has no {@code standby}; removing that
   * field replaces the pods.
   *
   * @param desired the cluster's desired node count
   * @param selector the label selector of the cluster's pods
   */
  public @Nullable StandbyState reconcile(
      ComputeCluster cluster, Warehouse warehouse, int desired, Map<String, String> selector) {
    Autoscaling settings = cluster.getSpec().autoscaling();
    if (settings == null || settings.standby() == null) {
      return null;
    }
    AggregateDemand demand = feed.of(WarehouseNames.of(warehouse), cluster.getMetadata().getName());
    // Without every gateway's report, as after a restart of the operator, the node alone decides.
    boolean idle =
        demand.complete()
            ? ScalingRule.isStandbyDue(settings, demand)
            : demand.activeQueries() == 0;
    boolean released = desired == 1 && idle && hasReleasedMemory(cluster, warehouse);
    String uid = cluster.getMetadata().getUid();
    if (desired == 0 || (!released && restored.contains(uid))) {
      return StandbyState.INACTIVE;
    }
    restored.remove(uid);
    List<Pod> pods = resizer.listLive(cluster.namespaceOrDefault(), selector);
    if (released && pods.size() == 1) {
      Standby standby = Objects.requireNonNull(settings.standby());
      return new StandbyState(true, resizer.lower(pods.getFirst(), standby).orElse(null));
    }
    List<Problem> problems = pods.stream().map(resizer::restore).flatMap(Optional::stream).toList();
    if (!problems.isEmpty()) {
      return new StandbyState(false, problems.getFirst());
    }
    if (restored.size() >= CLUSTERS_MAX) {
      restored.clear();
    }
    restored.add(uid);
    return StandbyState.INACTIVE;
  }

  private boolean hasReleasedMemory(ComputeCluster cluster, Warehouse warehouse) {
    try {
      List<ComputeNode> live =
          nodes.list(
              WarehouseNames.of(warehouse),
              warehouse.getSpec().meta().replicas(),
              cluster.getMetadata().getName());
      return !live.isEmpty() && live.stream().allMatch(ComputeNode::getStandby);
    } catch (WeirException e) {
      return cluster.getStatus() != null
          && Conditions.isTrue(cluster.getStatus().conditions(), ConditionType.STANDBY);
    }
  }
}
