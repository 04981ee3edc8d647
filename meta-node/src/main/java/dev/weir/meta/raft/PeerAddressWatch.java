package dev.weir.meta.raft;

import dev.weir.contracts.task.PeriodicTask;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports peers whose host name resolves to a new address, as it does when a pod is replaced.
 *
 * <p>A gRPC channel retains a resolved address for 30 s, and a connection attempt to a deleted pod
 * takes another 30 s to time out. Ratis never replaces its channels, so a new leader would not
 * reach a replaced member for that long.
 */
final class PeerAddressWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddressWatch.class);
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Supplier<Collection<RaftPeer>> peers;
  private final Consumer<RaftPeerId> moved;
  private final Map<RaftPeerId, InetAddress> known = new HashMap<>();
  // A name lookup would block the carrier of a virtual thread.
  private final PeriodicTask checks = PeriodicTask.every("meta-peer-addresses", POLL, this::check);

  PeerAddressWatch(Supplier<Collection<RaftPeer>> peers, Consumer<RaftPeerId> moved) {
    this.peers = peers;
    this.moved = moved;
  }

  void start() {
    checks.startNow();
  }

  /** Resolves each peer once. A name that does not resolve retains its last address. */
  void check() {
    Collection<RaftPeer> current = peers.get();
    known.keySet().retainAll(current.stream().map(RaftPeer::getId).toList());
    for (RaftPeer peer : current) {
      String host = peer.getAddress().substring(0, peer.getAddress().lastIndexOf(':'));
      try {
        InetAddress address = InetAddress.getByName(host);
        InetAddress previous = known.put(peer.getId(), address);
        if (previous != null && !previous.equals(address) && !checks.isStopped()) {
          LOG.info("a meta member has a new address: member={} address={}", peer.getId(), address);
          moved.accept(peer.getId());
        }
      } catch (UnknownHostException e) {
        LOG.debug("cannot resolve a meta member: member={} host={}", peer.getId(), host);
      }
    }
  }

  @Override
  public void close() {
    checks.stop();
  }
}
