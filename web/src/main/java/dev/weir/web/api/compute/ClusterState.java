package dev.weir.web.api.compute;

/** Whether a ComputeCluster can run queries. */
public enum ClusterState {
  /** At least one node accepts queries. */
  RUNNING,
  /** Every node has released its memory, and still accepts queries. */
  STANDBY,
  /** Queries are held until a node accepts them. */
  WAITING,
  /** All nodes are shutting down. */
  DRAINING,
  /** No node is running, and no query is waiting for one. */
  SUSPENDED,
  /** In standalone mode, the attached Trino reports no workers or does not respond. */
  UNAVAILABLE
}
