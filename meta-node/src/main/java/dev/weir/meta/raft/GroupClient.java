package dev.weir.meta.raft;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Provides a Raft client for the group's current members, and replaces it when the membership
 * changes. A call in progress during a change can fail and must be retried by its caller.
 * Thread-safe.
 */
final class GroupClient implements AutoCloseable {
  private final RaftServer.Division division;
  private final RaftProperties properties;
  private final Parameters parameters;
  private final RetryPolicy retries;
  private Map<String, String> known = Map.of();
  private @Nullable RaftClient client;
  private boolean closed;

  GroupClient(
      RaftServer.Division division,
      RaftProperties properties,
      Parameters parameters,
      RetryPolicy retries) {
    this.division = division;
    this.properties = properties;
    this.parameters = parameters;
    this.retries = retries;
  }

  /** Returns the current client, or null if no members are known or this object is closed. */
  synchronized @Nullable RaftClient find() {
    RaftConfiguration members = division.getRaftConf();
    Map<String, String> now = addresses(members.getAllPeers());
    if (!closed && !now.equals(known)) {
      release();
      known = now;
      client = now.isEmpty() ? null : open(members.getAllPeers());
    }
    return client;
  }

  /** Replaces the connection to one member. */
  void reconnect(RaftPeerId member) {
    RaftClient current = find();
    if (current != null) {
      current.getClientRpc().handleException(member, new IOException("the address changed"), true);
    }
  }

  private static Map<String, String> addresses(Collection<RaftPeer> peers) {
    return peers.stream()
        .collect(Collectors.toUnmodifiableMap(p -> p.getId().toString(), RaftPeer::getAddress));
  }

  private RaftClient open(Collection<RaftPeer> members) {
    return RaftClient.newBuilder()
        .setProperties(properties)
        .setParameters(parameters)
        .setRaftGroup(RaftGroup.valueOf(division.getGroup().getGroupId(), members))
        .setRetryPolicy(retries)
        .build();
  }

  private void release() {
    if (client == null) {
      return;
    }
    try {
      client.close();
    } catch (IOException expected) {
      // Ignore the failure: the client is discarded, and its connections are no longer used.
    }
    client = null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    release();
  }
}
