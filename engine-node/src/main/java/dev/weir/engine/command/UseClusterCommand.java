package dev.weir.engine.command;

/**
 * {@code USE CLUSTER name}, also written {@code SET cluster = name}: selects the ComputeCluster for
 * the session's later statements. Its result is one row with the column {@code cluster}.
 *
 * @param cluster its name, not validated yet
 */
public record UseClusterCommand(String cluster) implements Command {
  /** The statement kind. */
  public static final String KIND = "USE CLUSTER";

  @Override
  public String kind() {
    return KIND;
  }
}
