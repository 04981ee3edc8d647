package dev.weir.operator.membership;

import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import java.util.List;
import java.util.Set;

/**
 * One meta pod's view of its Raft group.
 *
 * @param id the member ID, created with the pod's volume
 * @param leader the ID of the leader that it follows; empty if there is none
 * @param peers the IDs of the members that it knows
 * @param term the latest election term that it knows
 * @param appliedIndex the index of the last log entry that it has applied
 * @param storeCapabilities the results of its probe of the object store; empty until it has
 *     finished
 */
public record MetaMemberStatus(
    String id,
    String leader,
    Set<String> peers,
    long term,
    long appliedIndex,
    List<StoreCapabilityStatus> storeCapabilities) {
  /** Returns whether the pod has been admitted to a group, and therefore has its state. */
  boolean isMember() {
    return peers.contains(id);
  }

  public MetaMemberStatus {
    peers = Set.copyOf(peers);
    storeCapabilities = List.copyOf(storeCapabilities);
  }
}
