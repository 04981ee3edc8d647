package dev.weir.web.api;

/**
 * A ComputeCluster that statements can name.
 *
 * @param name for the field {@code cluster} of a query
 * @param isDefault whether it runs the statements that name no cluster
 */
public record ClusterSummary(String name, boolean isDefault) {}
