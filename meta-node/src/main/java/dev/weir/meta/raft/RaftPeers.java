package dev.weir.meta.raft;

import dev.weir.contracts.config.MetaConfig;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.util.TimeDuration;

/**
 * A node's clients and background tasks for communicating with its peers.
 *
 * @param group client for requests to the leader
 * @param probes client for short status probes, which time out quickly and are then repeated
 * @param reports polls the peers through that client
 */
record RaftPeers(
    GroupClient group,
    GroupClient probes,
    PeerReports reports,
    FollowerRecovery recovery,
    PeerAddressWatch addresses)
    implements AutoCloseable {
  private static final int ATTEMPTS = 3;
  private static final TimeDuration PAUSE = TimeDuration.valueOf(50, TimeUnit.MILLISECONDS);

  static RaftPeers start(MetaConfig config, RaftServer.Division division) {
    // The client retries only briefly. Its callers retry for longer, because they know the
    // deadline.
    GroupClient group =
        new GroupClient(
            division,
            RaftSettings.properties(config),
            RaftSettings.parameters(config),
            RetryPolicies.retryUpToMaximumCountWithFixedSleep(ATTEMPTS, PAUSE));
    RaftProperties probeProperties = RaftSettings.probeProperties(config);
    GroupClient probes =
        new GroupClient(
            division, probeProperties, RaftSettings.parameters(config), RetryPolicies.noRetry());
    long timeoutNanos =
        RaftClientConfigKeys.Rpc.requestTimeout(probeProperties).toLong(TimeUnit.NANOSECONDS);
    PeerReports reports = new PeerReports(division, probes, timeoutNanos);
    RaftServerRpc rpc = division.getRaftServer().getServerRpc();
    PeerAddressWatch addresses =
        new PeerAddressWatch(
            () -> division.getRaftConf().getAllPeers(),
            peer -> {
              group.reconnect(peer);
              probes.reconnect(peer);
              rpc.handleException(peer, new IOException("the address changed"), true);
            });
    addresses.start();
    return new RaftPeers(
        group, probes, reports, FollowerRecovery.start(division, group, reports), addresses);
  }

  @Override
  public void close() {
    addresses.close();
    recovery.close();
    probes.close();
    group.close();
  }
}
