package dev.weir.engine.protocol.scaling;

import dev.weir.engine.gateway.Cluster;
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

  static ClusterLoad of(Cluster cluster) {
    return new ClusterLoad(
        cluster.demand(), cluster.admission().idle(), cluster.admission().isUsed());
  }

  /** Returns the number of running and queued queries. */
  int activeQueries() {
    return demand.running() + demand.queued();
  }
}
