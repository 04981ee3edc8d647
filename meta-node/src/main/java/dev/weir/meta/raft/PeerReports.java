package dev.weir.meta.raft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.weir.meta.state.v1.NodeReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Determines the read index, the log position that a linearizable read must wait for. It polls all
 * members in parallel until a majority confirms a leader; see {@link ReadIndex}. Thread-safe.
 *
 * <p>The read index request of Ratis 3.3 is not used. If nothing was written since the previous
 * request, a Ratis leader responds from memory, even if the group has elected another leader in the
 * meantime.
 */
final class PeerReports {
  /**
   * Maximum number of outstanding requests per peer. An unresponsive peer gets no further requests.
   */
  private static final int OUTSTANDING_MAX = 4;

  /**
   * The minimum applied index that a status request demands of a peer. With -1, a peer responds
   * even if it has applied no entries.
   */
  private static final long ANY_INDEX = -1;

  private final RaftServer.Division division;
  private final GroupClient client;
  private final long timeoutNanos;
  private final Map<RaftPeerId, Semaphore> outstanding = new ConcurrentHashMap<>();

  private record Reply(String node, @Nullable NodeReport report) {}

  /**
   * Creates the poller.
   *
   * @param client must respond or fail within the timeout
   */
  PeerReports(RaftServer.Division division, GroupClient client, long timeoutNanos) {
    this.division = division;
    this.client = client;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Returns the read index, or empty if no majority responded in time or there is currently no
   * leader.
   */
  OptionalLong readIndex() {
    return ReadIndex.of(requestReports(reports -> ReadIndex.of(reports).isPresent()));
  }

  /** Returns the confirmed leader's report, or empty in the same cases as {@link #readIndex}. */
  Optional<NodeReport> leader() {
    return ReadIndex.leader(requestReports(reports -> ReadIndex.leader(reports).isPresent()));
  }

  /**
   * Collects reports by node ID until {@code enough} accepts them, all peers have responded, or the
   * timeout expires.
   */
  private Map<String, NodeReport> requestReports(Predicate<Map<String, NodeReport>> enough) {
    long deadline = System.nanoTime() + timeoutNanos;
    RaftPeerId self = division.getId();
    List<RaftPeerId> others =
        division.getRaftConf().getAllPeers().stream()
            .map(RaftPeer::getId)
            .filter(peer -> !peer.equals(self))
            .toList();
    BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    others.forEach(peer -> requestReports(peer, replies));
    Map<String, NodeReport> reports = new HashMap<>();
    reports.put(self.toString(), NodeReports.of(division));
    int expected = others.size();
    while (expected > 0 && !enough.test(reports)) {
      Reply reply = poll(replies, deadline);
      if (reply == null) {
        return reports;
      }
      if (reply.report() != null) {
        reports.put(reply.node(), reply.report());
      }
      expected--;
    }
    return reports;
  }

  private void requestReports(RaftPeerId peer, BlockingQueue<Reply> replies) {
    Semaphore permits = outstanding.computeIfAbsent(peer, id -> new Semaphore(OUTSTANDING_MAX));
    if (!permits.tryAcquire()) {
      replies.add(new Reply(peer.toString(), null));
      return;
    }
    Thread.ofVirtual()
        .name("meta-read-question")
        .start(
            () -> {
              NodeReport report = null;
              try {
                report = report(peer);
              } finally {
                permits.release();
                replies.add(new Reply(peer.toString(), report));
              }
            });
  }

  private @Nullable NodeReport report(RaftPeerId peer) {
    RaftClient now = client.find();
    if (now == null) {
      return null;
    }
    try {
      return NodeReports.fromMessage(
          now.io().sendStaleRead(Message.EMPTY, ANY_INDEX, peer).getMessage());
    } catch (IOException | RuntimeException unreachable) {
      return null;
    }
  }

  private static @Nullable Reply poll(BlockingQueue<Reply> replies, long deadline) {
    try {
      return replies.poll(Math.max(0, deadline - System.nanoTime()), NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }
}
