package dev.weir.engine.task;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a query did not finish because its compute node was lost or no node was available.
 */
public final class NodeLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final @Nullable String node;
  private final boolean started;

  private NodeLostException(
      String message, @Nullable String node, boolean started, @Nullable Throwable cause) {
    super(message, cause);
    this.node = node;
    this.started = started;
  }

  /** Creates the exception for a cluster with no available node. */
  public static NodeLostException none() {
    return new NodeLostException("no compute node is available", null, false, null);
  }

  /**
   * Creates the exception for a node that is unreachable or no longer accepts queries.
   *
   * @param started whether part of the result was already sent to the sink
   */
  public static NodeLostException of(String node, boolean started, Throwable cause) {
    return new NodeLostException("compute node " + node + " was lost", node, started, cause);
  }

  /** Returns the lost node, or null if no node was available. */
  public @Nullable String node() {
    return node;
  }

  /** Returns whether part of the result was already sent to the sink. */
  public boolean started() {
    return started;
  }
}
