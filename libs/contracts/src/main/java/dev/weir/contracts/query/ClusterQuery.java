package dev.weir.contracts.query;

import org.jspecify.annotations.Nullable;

/**
 * A statement with the ComputeCluster that it was submitted to.
 *
 * @param cluster null if an earlier release recorded the statement
 */
public record ClusterQuery(@Nullable String cluster, QueryStatus status) {}
