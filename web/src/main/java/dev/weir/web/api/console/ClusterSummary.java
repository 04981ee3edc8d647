package dev.weir.web.api.console;

/**
 * A ComputeCluster on which statements can run.
 *
 * @param name value for a query's {@code cluster} field
 * @param isDefault whether the cluster runs statements that specify no cluster
 */
public record ClusterSummary(String name, boolean isDefault) {}
