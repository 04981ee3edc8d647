package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc.ComputeServiceBlockingStub;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.engine.v1.WriteServiceGrpc;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.task.Placement;
import dev.weir.engine.task.wire.NodeChannels;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the compute nodes of one cluster, based on the meta service's list and on failed calls.
 * Thread-safe.
 */
final class ComputeNodePool implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ComputeNodePool.class);
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long META_MILLIS = 2_000;

  /** This gateway's state for one node. Guarded by the enclosing instance's lock. */
  private static final class NodeState {
    private final ManagedChannel channel;
    private ComputeNode registration;
    private int running;

    /**
     * When a call finds the node unreachable, this is set to the time of the node's latest lease
     * renewal. The node counts as alive again once it renews its lease after that time.
     */
    private long lostAtMillis;

    NodeState(ManagedChannel channel, ComputeNode registration) {
      this.channel = channel;
      this.registration = registration;
    }

    boolean isAlive() {
      return registration.getRenewedEpochMillis() > lostAtMillis;
    }

    boolean isAccepting() {
      return registration.getAccepting() && isAlive();
    }
  }

  /** The assignment of a query to a node. Counts toward the node's load until closed. */
  final class Assignment implements AutoCloseable {
    private final String node;
    private final NodeState state;
    private final @Nullable Neighbour peer;

    private Assignment(String node, NodeState state, @Nullable Neighbour peer) {
      this.node = node;
      this.state = state;
      this.peer = peer;
    }

    String node() {
      return node;
    }

    /**
     * Returns the other node that is most likely to have the query's files in its disk cache, or
     * null if there is none.
     */
    @Nullable Neighbour peer() {
      return peer;
    }

    ComputeServiceBlockingStub stub() {
      return ComputeServiceGrpc.newBlockingStub(state.channel)
          .withInterceptors(token.clientInterceptor());
    }

    WriteServiceGrpc.WriteServiceStub writeStub() {
      return WriteServiceGrpc.newStub(state.channel).withInterceptors(token.clientInterceptor());
    }

    /** Marks the node as lost after a call found it unreachable or shutting down. */
    void markLost() {
      synchronized (ComputeNodePool.this) {
        state.lostAtMillis = state.registration.getRenewedEpochMillis();
        recount();
      }
      LOG.warn(
          "compute node is unreachable or shutting down: cluster=" + cluster + " node=" + node);
    }

    @Override
    public void close() {
      synchronized (ComputeNodePool.this) {
        state.running--;
      }
    }
  }

  private final MetaServiceBlockingStub meta;
  private final String cluster;
  private final NodeAccess access;
  private final ComponentToken token;
  private final ReentrantLock refreshing = new ReentrantLock();
  private final Map<String, NodeState> nodes = new LinkedHashMap<>();
  private volatile int accepting;
  private volatile long refreshedNanos = System.nanoTime() - FRESH_NANOS;
  private boolean closed;

  ComputeNodePool(MetaServiceBlockingStub meta, String cluster, NodeAccess access) {
    this.meta = meta;
    this.cluster = cluster;
    this.access = access;
    this.token = access.token();
  }

  /** Returns the last known number of nodes that accept queries. Never blocks. */
  int accepting() {
    return accepting;
  }

  /** Returns whether there are nodes that accept queries, and all of them are in standby. */
  synchronized boolean isInStandby() {
    return accepting > 0
        && nodes.values().stream()
            .filter(NodeState::isAccepting)
            .allMatch(node -> node.registration.getStandby());
  }

  /** Reloads the node list from the meta service unless it was loaded within the last second. */
  void refreshIfStale() {
    if (System.nanoTime() - refreshedNanos >= FRESH_NANOS) {
      refreshing.lock();
      try {
        if (System.nanoTime() - refreshedNanos >= FRESH_NANOS) {
          refresh();
        }
      } finally {
        refreshing.unlock();
      }
    }
  }

  /** Reloads the node list from the meta service. */
  void refresh() {
    refreshing.lock();
    try {
      List<ComputeNode> listed =
          meta.withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS)
              .listNodes(
                  ListNodesRequest.newBuilder()
                      .setCluster(cluster)
                      .setVersion(VersionCheck.VERSION)
                      .build())
              .getNodesList();
      update(listed);
    } catch (StatusRuntimeException e) {
      // Keep the previous node list: those nodes are probably still up, and a failed call will
      // reveal any that are not.
      LOG.warn(
          "failed to list compute nodes; keeping the previous list: cluster="
              + cluster
              + " status="
              + e.getStatus());
    } finally {
      refreshedNanos = System.nanoTime();
      refreshing.unlock();
    }
  }

  private synchronized void update(List<ComputeNode> listed) {
    if (closed) {
      return;
    }
    Set<String> removed = new HashSet<>(nodes.keySet());
    for (ComputeNode registration : listed) {
      removed.remove(registration.getId());
      NodeState state = nodes.get(registration.getId());
      if (state == null) {
        ManagedChannel channel =
            NodeChannels.open(
                registration.getHost(), registration.getPort(), access.tls(), access.name());
        nodes.put(registration.getId(), new NodeState(channel, registration));
      } else {
        state.registration = registration;
      }
    }
    // A graceful channel shutdown lets the queries on removed nodes finish.
    removed.forEach(id -> nodes.remove(id).channel.shutdown());
    recount();
  }

  private void recount() {
    accepting = (int) nodes.values().stream().filter(NodeState::isAccepting).count();
  }

  /**
   * Assigns a query to a node. Returns null if no node accepts queries.
   *
   * @param key placement key, equal for queries that read the same tables
   */
  @Nullable Assignment choose(String key) {
    return assign(key, running -> Placement.choose(key, running));
  }

  /**
   * Assigns a query to an owner of a table. Returns null if no node accepts queries.
   *
   * @param slots the number of tasks that a node runs concurrently
   */
  @Nullable Assignment chooseOwner(String tableUuid, int replication, int slots) {
    return assign(
        tableUuid, running -> Placement.chooseOwner(tableUuid, replication, running, slots));
  }

  /** Returns whether the nodes prefetch the tables that they own. */
  synchronized boolean preloads() {
    List<ComputeNode> accepting = registrations(NodeState::isAccepting);
    return !accepting.isEmpty() && accepting.stream().allMatch(ComputeNode::getPreloads);
  }

  /** Returns the IDs of the nodes that own a table, in order of preference. */
  synchronized List<String> owners(String tableUuid, int replication) {
    Map<String, ComputeNode> accepting = Placement.bySlot(registrations(NodeState::isAccepting));
    return Placement.owners(tableUuid, replication, accepting.keySet()).stream()
        .map(name -> accepting.get(name).getId())
        .toList();
  }

  /**
   * Assigns a write to a node. Returns null if no node accepts tasks.
   *
   * @param slots the number of tasks that a node runs concurrently
   */
  @Nullable Assignment chooseForWrite(String key, int slots) {
    return assign(key, running -> Placement.chooseForWrite(key, running, slots));
  }

  private synchronized @Nullable Assignment assign(
      String key, Function<Map<String, Integer>, Optional<String>> placement) {
    Map<String, ComputeNode> accepting = Placement.bySlot(registrations(NodeState::isAccepting));
    Map<String, Integer> running = new HashMap<>();
    accepting.forEach((name, node) -> running.put(name, nodes.get(node.getId()).running));
    String name = placement.apply(running).orElse(null);
    if (name == null) {
      return null;
    }
    String id = accepting.get(name).getId();
    NodeState state = nodes.get(id);
    state.running++;
    return new Assignment(id, state, neighbour(key, name));
  }

  /**
   * Chooses the node from whose disk cache the assigned node may read missing files. Draining nodes
   * are candidates too, because they still have their cached files.
   */
  private @Nullable Neighbour neighbour(String key, String chosen) {
    Map<String, ComputeNode> alive = Placement.bySlot(registrations(NodeState::isAlive));
    return Placement.peer(key, alive.keySet(), chosen)
        .map(alive::get)
        .map(
            node ->
                Neighbour.newBuilder()
                    .setHost(node.getHost())
                    .setPort(node.getPort())
                    .setName(access.name())
                    .build())
        .orElse(null);
  }

  private List<ComputeNode> registrations(Predicate<NodeState> filter) {
    return nodes.values().stream().filter(filter).map(state -> state.registration).toList();
  }

  @Override
  public synchronized void close() {
    closed = true;
    nodes.values().forEach(state -> state.channel.shutdownNow());
    nodes.clear();
    accepting = 0;
  }
}
