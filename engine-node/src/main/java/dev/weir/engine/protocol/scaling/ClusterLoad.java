package dev.weir.engine.protocol.scaling;

import dev.weir.engine.gateway.Cluster;
import dev.weir.engine.gateway.Demand;
import java.time.Duration;

/**
 * The current demand on a cluster and how long it has been idle.
 *
 * @param demand the current demand
 * @param idle how long the cluster has had no queries; zero while it has any
 * @param asked whether the cluster has had any query since the gateway started
 */
record ClusterLoad(Demand demand, Duration idle, boolean asked) {

  static ClusterLoad of(Cluster cluster) {
    return new ClusterLoad(
        cluster.demand(), cluster.admission().idle(), cluster.admission().isUsed());
  }

  /** Returns the number of running and queued queries. */
  int wanted() {
    return demand.running() + demand.queued();
  }
}
