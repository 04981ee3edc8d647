package dev.weir.operator.scaling;

import dev.weir.contracts.meta.v1.ComputeNode;
import java.util.Comparator;
import java.util.List;

/**
 * The nodes of a cluster to remove, and whether they are drained: no gateway sends them queries and
 * their running queries have finished. Immutable.
 *
 * @param draining the nodes that take no new queries from now on
 * @param drained whether all of them are idle
 */
record DrainPlan(List<ComputeNode> draining, boolean drained) {
  /**
   * How long a node must have been draining before its reported query count can be trusted.
   * Gateways refresh the node list every second and nodes report every two to three seconds, so an
   * earlier report may miss a query.
   */
  static final long SETTLED_MILLIS = 2_500;

  private static final int INCARNATION_CHARS = 9;

  /** Orders nodes that are already draining first, then by fewest running queries. */
  private static final Comparator<ComputeNode> IDLEST =
      Comparator.comparing((ComputeNode node) -> node.getDrainingSinceEpochMillis() == 0)
          .thenComparing(ComputeNode::getRunning)
          .thenComparing(ComputeNode::getId);

  /** Orders nodes by descending ordinal, the order in which a StatefulSet removes pods. */
  private static final Comparator<ComputeNode> LAST =
      Comparator.comparingInt(DrainPlan::ordinal).reversed();

  /**
   * @param nodes the live nodes
   * @param keep the number of nodes to retain
   * @param ordered whether pods are removed in ordinal order
   */
  static DrainPlan of(List<ComputeNode> nodes, int keep, boolean ordered) {
    List<ComputeNode> draining =
        nodes.stream()
            .sorted(ordered ? LAST : IDLEST)
            .limit(Math.max(0, nodes.size() - keep))
            .toList();
    return new DrainPlan(draining, draining.stream().allMatch(DrainPlan::isDrained));
  }

  private static boolean isDrained(ComputeNode node) {
    long since = node.getDrainingSinceEpochMillis();
    return since > 0
        && node.getRunning() == 0
        && node.getRenewedEpochMillis() - since >= SETTLED_MILLIS;
  }

  List<String> ids() {
    return draining.stream().map(ComputeNode::getId).toList();
  }

  /** Returns whether meta already marks exactly this plan's nodes as draining. */
  boolean isApplied(List<ComputeNode> nodes) {
    return nodes.stream()
        .filter(node -> node.getDrainingSinceEpochMillis() > 0)
        .map(ComputeNode::getId)
        .sorted()
        .toList()
        .equals(ids().stream().sorted().toList());
  }

  /** Returns the ordinal of the node's pod. A node ID begins with the pod name. */
  private static int ordinal(ComputeNode node) {
    String id = node.getId();
    String pod = id.substring(0, Math.max(0, id.length() - INCARNATION_CHARS));
    String last = pod.substring(pod.lastIndexOf('-') + 1);
    return last.matches("\\d{1,9}") ? Integer.parseInt(last) : 0;
  }
}
