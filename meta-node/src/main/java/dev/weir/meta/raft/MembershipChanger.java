package dev.weir.meta.raft;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the group's membership, from any node. A new member catches up on the log before it gets
 * a vote, so a node that fails to start does not affect the quorum. A repeated request resumes
 * where the previous one stopped. Thread-safe.
 */
final class MembershipChanger {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipChanger.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final RaftServer.Division division;
  private final GroupClient group;
  private final RaftReadBarrier barrier;

  MembershipChanger(RaftServer.Division division, GroupClient group, RaftReadBarrier barrier) {
    this.division = division;
    this.group = group;
    this.barrier = barrier;
  }

  /**
   * Changes the membership one member at a time.
   *
   * @param target the complete target membership
   * @throws WeirException UNAVAILABLE on timeout, in which case the change may be partly applied
   */
  void change(List<MetaConfig.Peer> target, long timeoutMillis) {
    List<RaftPeer> peers = RaftSettings.peers(target);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    while (true) {
      awaitBarrier(deadline);
      RaftConfiguration now = division.getRaftConf();
      List<RaftPeer> current = List.copyOf(now.getCurrentPeers());
      Optional<List<RaftPeer>> next = MembershipSteps.next(current, peers);
      if (now.getPreviousPeers().isEmpty()) {
        if (next.isEmpty()) {
          return;
        }
        step(current, next.get());
      }
      if (System.nanoTime() > deadline) {
        throw new WeirException(
            ErrorCode.UNAVAILABLE,
            "timed out changing the members of the meta group from "
                + ids(current)
                + " to "
                + ids(peers),
            "Check that every new node is running and reachable from the others, and "
                + "try again.");
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /**
   * Waits until this node has applied all acknowledged changes. Retries until the deadline, because
   * a membership step can leave the group without a leader for longer than the read timeout.
   */
  private void awaitBarrier(long deadline) {
    RetryPolicy<Object> whileLeaderless =
        Retries.when(WeirException.class, e -> e.code() == ErrorCode.UNAVAILABLE)
            .abortOn(e -> !division.getInfo().isAlive() || System.nanoTime() >= deadline)
            .build();
    Retries.run(whileLeaderless, barrier::await);
  }

  /**
   * Requests one membership step. It is a compare-and-set on {@code from}, so a failed step is safe
   * to retry.
   */
  private void step(List<RaftPeer> from, List<RaftPeer> to) {
    RaftClient client = group.find();
    if (client == null) {
      return;
    }
    try {
      RaftPeerId survivor = to.getFirst().getId();
      if (to.size() == 1 && !survivor.equals(division.getInfo().getLeaderId())) {
        // If the survivor crashed before it received the last entry of a departing leader, it would
        // need that member's vote, and be refused for its shorter log.
        client.admin().transferLeadership(survivor, LeadershipTransfer.TIMEOUT_MILLIS);
        return;
      }
      LOG.info("changing the members of the meta Raft group: from={} to={}", ids(from), ids(to));
      client
          .admin()
          .setConfiguration(
              SetConfigurationRequest.Arguments.newBuilder()
                  .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                  .setServersInCurrentConf(from)
                  .setServersInNewConf(to)
                  .build());
    } catch (IOException failure) {
      LOG.info(
          "cannot change the members of the meta Raft group: to={} reason={}",
          ids(to),
          failure.getMessage());
    }
  }

  private static String ids(List<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .collect(Collectors.joining(", ", "[", "]"));
  }
}
