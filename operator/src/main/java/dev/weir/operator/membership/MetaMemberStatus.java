package dev.weir.operator.membership;

import java.util.Set;

/**
 * One meta pod's view of its Raft group.
 *
 * @param id the member ID, created with the pod's volume
 * @param leader the ID of the leader that it follows; empty if there is none
 * @param peers the IDs of the members that it knows
 * @param term the latest election term that it knows
 */
public record MetaMemberStatus(String id, String leader, Set<String> peers, long term) {
  public MetaMemberStatus {
    peers = Set.copyOf(peers);
  }
}
