package dev.weir.meta.service;

import dev.weir.meta.state.v1.ComputeNodeRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Assigns each compute node a slot number within its cluster. Gateways route queries by slot, so a
 * replacement node takes over its predecessor's tables and the other nodes keep theirs.
 */
final class NodeSlots {
  private static final Comparator<ComputeNodeRecord> BY_JOIN_TIME =
      Comparator.comparingLong(ComputeNodeRecord::getSinceMillis)
          .thenComparing(ComputeNodeRecord::getId);

  private NodeSlots() {}

  /**
   * Returns the node's slot, starting at 1.
   *
   * @param node the node, with its current slot or 0 if it has none
   * @param others the other nodes of its cluster that hold a valid lease
   */
  static int of(ComputeNodeRecord node, Collection<ComputeNodeRecord> others, long now) {
    Set<Integer> taken = new HashSet<>();
    Set<Integer> vacated = new HashSet<>();
    for (ComputeNodeRecord other : others) {
      if (isPresumedDead(other, now) && other.getRenewedMillis() < node.getSinceMillis()) {
        vacated.add(other.getSeat());
      } else if (other.getSeat() != node.getSeat() || BY_JOIN_TIME.compare(other, node) < 0) {
        // Two nodes that joined concurrently may have the same slot number. The node that joined
        // later must choose another.
        taken.add(other.getSeat());
      }
    }
    int slot = node.getSeat();
    if (slot == 0 || taken.contains(slot)) {
      return lowest(taken);
    }
    // If another node died shortly before this node joined, this node is its replacement. Move to
    // the dead node's slot if that slot is lower and still free.
    return vacated.stream()
        .filter(candidate -> candidate < slot && !taken.contains(candidate))
        .findFirst()
        .orElse(slot);
  }

  private static int lowest(Set<Integer> taken) {
    int slot = 1;
    while (taken.contains(slot)) {
      slot++;
    }
    return slot;
  }

  /**
   * Returns whether half of a node's lease has passed without a renewal. Healthy nodes renew
   * several times per lease.
   */
  private static boolean isPresumedDead(ComputeNodeRecord node, long now) {
    return now > node.getRenewedMillis() + (node.getExpiresMillis() - node.getRenewedMillis()) / 2;
  }
}
