package dev.weir.engine.protocol.scaling;

import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.DemandSnapshot;
import java.time.Duration;

/**
 * The current demand on a cluster and how long it has been idle.
 *
 * @param demand the current demand
 * @param idle how long the cluster has had no queries; zero while it has any
 * @param used whether the cluster has had any query since the gateway started
 */
record ClusterLoad(DemandSnapshot demand, Duration idle, boolean used) {

  /** An expected query counts as queued while there is no other, which every autoscaler acts on. */
  static ClusterLoad of(Cluster cluster) {
    DemandSnapshot demand = cluster.demand();
    Duration idle = cluster.admission().idle();
    Duration sinceExpected = cluster.expected().idle().orElse(null);
    if (sinceExpected == null) {
      return new ClusterLoad(demand, idle, cluster.admission().isUsed());
    }
    boolean waiting = sinceExpected.isZero() && demand.queued() + demand.running() == 0;
    return new ClusterLoad(
        waiting ? new DemandSnapshot(demand.cluster(), 1, 0, 0, demand.nodes()) : demand,
        idle.compareTo(sinceExpected) < 0 ? idle : sinceExpected,
        true);
  }

  /** Returns the number of running and queued queries. */
  int activeQueries() {
    return demand.running() + demand.queued();
  }
}
