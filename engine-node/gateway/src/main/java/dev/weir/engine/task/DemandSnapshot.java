package dev.weir.engine.task;

/**
 * A snapshot of the demand on a cluster, which drives autoscaling.
 *
 * @param cluster name of the ComputeCluster
 * @param queued number of queued queries, including held queries
 * @param running number of running queries
 * @param held number of queries that are queued because no node of the cluster accepts queries
 * @param nodes number of nodes that accept queries
 */
public record DemandSnapshot(String cluster, int queued, int running, int held, int nodes) {}
