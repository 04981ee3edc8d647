package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.QueryStatus;

/**
 * {@code USE CLUSTER name}, also written {@code SET cluster = name}: selects the ComputeCluster for
 * the session's later statements. The result is one row with the column {@code cluster}.
 *
 * @param cluster the cluster name, not yet validated
 */
public record UseClusterCommand(String cluster) implements Command {
  /** The statement kind. */
  public static final String KIND = QueryStatus.USE_CLUSTER_KIND;

  @Override
  public String kind() {
    return KIND;
  }
}
