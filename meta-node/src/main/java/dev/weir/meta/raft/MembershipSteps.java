package dev.weir.meta.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Plans a membership change as a sequence of steps that each add or remove one member. Members are
 * compared by ID.
 *
 * <p>Additions come before removals, so the group never shrinks below its initial or final size.
 * The exception is an old member that has lost its disk and whose address a new member takes over.
 * The old member is removed first, because otherwise the leader would replicate the log to two
 * members at one address.
 */
final class MembershipSteps {
  private MembershipSteps() {}

  /** Returns the membership after the next step, or empty if the target is reached. */
  static Optional<List<RaftPeer>> next(List<RaftPeer> current, List<RaftPeer> target) {
    Optional<RaftPeer> lost = replaced(current, target);
    if (lost.isPresent()) {
      return lost.map(peer -> without(current, peer));
    }
    Optional<RaftPeer> joining = missing(target, current);
    if (joining.isPresent()) {
      List<RaftPeer> more = new ArrayList<>(current);
      more.add(joining.get());
      return Optional.of(more);
    }
    return missing(current, target).map(leaving -> without(current, leaving));
  }

  /** Finds a departing member whose address a new member takes over. */
  private static Optional<RaftPeer> replaced(List<RaftPeer> current, List<RaftPeer> target) {
    Set<RaftPeerId> existing = ids(current);
    Set<String> newAddresses =
        target.stream()
            .filter(peer -> !existing.contains(peer.getId()))
            .map(RaftPeer::getAddress)
            .collect(Collectors.toSet());
    Set<RaftPeerId> staying = ids(target);
    return current.stream()
        .filter(peer -> !staying.contains(peer.getId()) && newAddresses.contains(peer.getAddress()))
        .findFirst();
  }

  private static List<RaftPeer> without(List<RaftPeer> peers, RaftPeer leaving) {
    return peers.stream().filter(peer -> !peer.getId().equals(leaving.getId())).toList();
  }

  private static Set<RaftPeerId> ids(List<RaftPeer> peers) {
    return peers.stream().map(RaftPeer::getId).collect(Collectors.toSet());
  }

  /** Returns the first of {@code peers} that is not in {@code others}. */
  private static Optional<RaftPeer> missing(List<RaftPeer> peers, List<RaftPeer> others) {
    Set<RaftPeerId> existing = ids(others);
    return peers.stream().filter(peer -> !existing.contains(peer.getId())).findFirst();
  }
}
