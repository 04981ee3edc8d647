package dev.weir.meta.raft;

import dev.weir.contracts.task.DoublingDelay;
import dev.weir.contracts.task.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a follower that receives no usable entries from its leader.
 *
 * <p>The leader remembers how far the follower's log reached and never lowers that index, even if
 * the follower has lost its disk. A newly elected leader determines the index again. So while this
 * node knows no leader or has applied no entries, it finds the leader through its peers and asks it
 * to step down.
 */
final class FollowerRecovery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerRecovery.class);

  /**
   * Initial wait before asking the leader to step down. Longer than a healthy leader needs to send
   * a typical snapshot.
   */
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(5);

  /** Upper bound of the wait, which doubles after each unsuccessful request. */
  private static final Duration BACKOFF_MAX = Duration.ofMinutes(2);

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final long STEP_DOWN_MILLIS = 3_000;

  private final String self;
  private final DivisionInfo info;
  private final GroupClient group;
  private final PeerReports reports;
  private final PeriodicTask checks =
      PeriodicTask.every("meta-follower-recovery", POLL, this::check).onVirtualThread();
  private final DoublingDelay backoff = new DoublingDelay(INITIAL_BACKOFF, BACKOFF_MAX);
  private long lastHealthyNanos = System.nanoTime();

  private FollowerRecovery(RaftServer.Division division, GroupClient group, PeerReports reports) {
    this.self = division.getId().toString();
    this.info = division.getInfo();
    this.group = group;
    this.reports = reports;
  }

  /** Starts the recovery thread. Only for members of a multi-node group. */
  static FollowerRecovery start(
      RaftServer.Division division, GroupClient group, PeerReports reports) {
    FollowerRecovery recovery = new FollowerRecovery(division, group, reports);
    recovery.checks.start();
    return recovery;
  }

  private void check() {
    if (info.getLeaderId() != null && info.getLastAppliedIndex() >= 0) {
      backoff.reset();
      lastHealthyNanos = System.nanoTime();
    } else if (info.isAlive()
        && System.nanoTime() - lastHealthyNanos > backoff.current().toNanos()) {
      requestStepDown();
      backoff.increase();
      lastHealthyNanos = System.nanoTime();
    }
  }

  private void requestStepDown() {
    RaftClient client = group.find();
    boolean member =
        reports.leader().map(leader -> leader.getMembersList().contains(self)).orElse(false);
    if (client == null || !member) {
      // Do nothing if this node is not currently a member of the group, or if the group has no
      // leader.
      return;
    }
    try {
      LOG.warn(
          "this follower receives no usable log entries, asking the Raft leader to step"
              + " down: applied={} leader={}",
          info.getLastAppliedIndex(),
          info.getLeaderId());
      client.admin().transferLeadership(null, STEP_DOWN_MILLIS);
    } catch (IOException e) {
      LOG.info("the Raft leader did not step down on request: reason={}", e.getMessage());
    }
  }

  @Override
  public void close() {
    checks.stop();
  }
}
