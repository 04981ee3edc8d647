package dev.weir.meta.raft;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership to another member before the leader shuts down (Ongaro 2014, section 3.10).
 * Writes then pause for milliseconds instead of waiting for an election, which starts only after a
 * second without a leader.
 */
final class LeadershipTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  /** Timeout of the transfer to one member. A slower member is skipped. */
  static final long TIMEOUT_MILLIS = 2_000;

  private final RaftServer server;
  private final RaftServer.Division division;

  LeadershipTransfer(RaftServer server, RaftServer.Division division) {
    this.server = server;
    this.division = division;
  }

  /**
   * Transfers leadership and returns whether this node is no longer the leader. Returns immediately
   * on a follower.
   */
  boolean run() {
    if (!division.getInfo().isLeader()) {
      return true;
    }
    return followers().stream().anyMatch(this::transferTo);
  }

  /** Returns the followers, ordered by the time of their last response, most recent first. */
  private List<RaftPeerId> followers() {
    return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
        .sorted(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
        .map(ServerRpcProto::getId)
        .map(RaftPeerProto::getId)
        .map(RaftPeerId::valueOf)
        .toList();
  }

  private boolean transferTo(RaftPeerId follower) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            server.getId(),
            division.getGroup().getGroupId(),
            1,
            follower,
            TIMEOUT_MILLIS);
    try {
      boolean done = server.transferLeadership(request).isSuccess();
      if (done) {
        LOG.info("transferred leadership to {}", follower);
      }
      return done;
    } catch (IOException refused) {
      LOG.debug("cannot transfer leadership to " + follower, refused);
      return false;
    }
  }
}
