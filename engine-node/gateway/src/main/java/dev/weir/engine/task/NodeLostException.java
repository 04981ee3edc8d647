package dev.weir.engine.task;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a query did not finish because its compute node was lost or no node was available.
 */
public final class NodeLostException extends Exception {
  /** Maximum number of retries after a statement's compute node is lost. */
  public static final int LOST_NODES_MAX = 2;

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

  /**
   * Throws if the query must not be retried. A streamed query is retried only before its first row
   * is sent. No query is retried more than twice, because the query itself may be crashing the
   * nodes.
   */
  public void requireRetryable(int lost, boolean streamed) {
    if (streamed && started) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          getMessage() + " while the result was being streamed",
          "Run the query again.",
          this);
    }
    if (lost > LOST_NODES_MAX) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          lost + " compute nodes were lost while running the query, most recently " + node,
          "Check the cluster's status and the logs of its nodes.",
          this);
    }
  }
}
