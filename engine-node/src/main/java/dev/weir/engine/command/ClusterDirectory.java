package dev.weir.engine.command;

import java.util.List;

/** Lists the warehouse's ComputeClusters and their state. Thread-safe. */
@FunctionalInterface
public interface ClusterDirectory {

  /** Returns all clusters, ordered by name. */
  List<Cluster> list();

  /**
   * The current state of a ComputeCluster.
   *
   * @param nodes number of ready nodes
   * @param state for example {@code Running} or {@code Suspended}
   * @param running number of running queries
   * @param queued number of queued queries
   */
  record Cluster(String name, int nodes, String state, int running, int queued) {}
}
