package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.PartToken;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc.ComputeServiceBlockingStub;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the compute nodes of one cluster, based on the meta service's list and on failed calls.
 * Thread-safe.
 */
final class ComputeNodes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ComputeNodes.class);
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long META_MILLIS = 2_000;

  /** This gateway's state for one node. Guarded by the enclosing instance's lock. */
  private static final class Known {
    private final ManagedChannel channel;
    private ComputeNode said;
    private int running;

    /**
     * The node's last lease renewal time when a call found it unreachable. The node counts as alive
     * again after a later renewal.
     */
    private long lostAtMillis;

    Known(ManagedChannel channel, ComputeNode said) {
      this.channel = channel;
      this.said = said;
    }

    boolean lives() {
      return said.getRenewedEpochMillis() > lostAtMillis;
    }

    boolean accepts() {
      return said.getAccepting() && lives();
    }
  }

  /** The assignment of a query to a node. Counts toward the node's load until closed. */
  final class Place implements AutoCloseable {
    private final String node;
    private final Known known;
    private final @Nullable Neighbour neighbour;

    private Place(String node, Known known, @Nullable Neighbour neighbour) {
      this.node = node;
      this.known = known;
      this.neighbour = neighbour;
    }

    String node() {
      return node;
    }

    /** Returns the peer most likely to have cached the query's files that this node lacks. */
    @Nullable Neighbour neighbour() {
      return neighbour;
    }

    ComputeServiceBlockingStub stub() {
      return ComputeServiceGrpc.newBlockingStub(known.channel).withInterceptors(token.onCalls());
    }

    /** Marks the node as lost after a call found it unreachable or shutting down. */
    void lost() {
      synchronized (ComputeNodes.this) {
        known.lostAtMillis = known.said.getRenewedEpochMillis();
        count();
      }
      LOG.warn("compute.lost cluster=" + cluster + " node=" + node);
    }

    @Override
    public void close() {
      synchronized (ComputeNodes.this) {
        known.running--;
      }
    }
  }

  private final MetaServiceBlockingStub meta;
  private final String cluster;
  private final NodeAccess access;
  private final PartToken token;
  private final ReentrantLock refreshing = new ReentrantLock();
  private final Map<String, Known> nodes = new LinkedHashMap<>();
  private volatile int accepting;
  private volatile long refreshedNanos = System.nanoTime() - FRESH_NANOS;
  private boolean closed;

  ComputeNodes(MetaServiceBlockingStub meta, String cluster, NodeAccess access) {
    this.meta = meta;
    this.cluster = cluster;
    this.access = access;
    this.token = access.token();
  }

  /** Returns the last known number of nodes that accept queries. Never blocks. */
  int accepting() {
    return accepting;
  }

  /** Reloads the node list from the meta service unless it was loaded within the last second. */
  void refreshIfOld() {
    if (System.nanoTime() - refreshedNanos >= FRESH_NANOS) {
      refreshing.lock();
      try {
        if (System.nanoTime() - refreshedNanos >= FRESH_NANOS) {
          ask();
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
      ask();
    } finally {
      refreshing.unlock();
    }
  }

  private void ask() {
    try {
      List<ComputeNode> listed =
          meta.withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS)
              .listNodes(ListNodesRequest.newBuilder().setCluster(cluster).build())
              .getNodesList();
      take(listed);
    } catch (StatusRuntimeException e) {
      // Keep the previous list: those nodes are probably still up, and calls detect any that are
      // not.
      LOG.warn("compute.list cluster=" + cluster + " status=" + e.getStatus());
    } finally {
      refreshedNanos = System.nanoTime();
    }
  }

  private synchronized void take(List<ComputeNode> listed) {
    if (closed) {
      return;
    }
    Set<String> gone = new HashSet<>(nodes.keySet());
    for (ComputeNode said : listed) {
      gone.remove(said.getId());
      Known known = nodes.get(said.getId());
      if (known == null) {
        ManagedChannel channel =
            NodeChannels.open(said.getHost(), said.getPort(), access.tls(), access.name());
        nodes.put(said.getId(), new Known(channel, said));
      } else {
        known.said = said;
      }
    }
    // A graceful channel shutdown lets the queries on removed nodes finish.
    gone.forEach(id -> nodes.remove(id).channel.shutdown());
    count();
  }

  private void count() {
    accepting = (int) nodes.values().stream().filter(Known::accepts).count();
  }

  /**
   * Assigns a query to a node. Returns null if no node accepts queries.
   *
   * @param key placement key, equal for queries that read the same tables
   */
  synchronized @Nullable Place choose(String key) {
    Map<String, ComputeNode> accepting = Placement.bySeat(said(Known::accepts));
    Map<String, Integer> running = new HashMap<>();
    accepting.forEach((name, node) -> running.put(name, nodes.get(node.getId()).running));
    String name = Placement.choose(key, running).orElse(null);
    if (name == null) {
      return null;
    }
    String id = accepting.get(name).getId();
    Known known = nodes.get(id);
    known.running++;
    return new Place(id, known, neighbour(key, name));
  }

  /** Chooses the peer among all live nodes, because a draining node still has its cached files. */
  private @Nullable Neighbour neighbour(String key, String chosen) {
    Map<String, ComputeNode> living = Placement.bySeat(said(Known::lives));
    return Placement.neighbour(key, living.keySet(), chosen)
        .map(living::get)
        .map(
            node ->
                Neighbour.newBuilder()
                    .setHost(node.getHost())
                    .setPort(node.getPort())
                    .setName(access.name())
                    .build())
        .orElse(null);
  }

  private List<ComputeNode> said(Predicate<Known> which) {
    return nodes.values().stream().filter(which).map(known -> known.said).toList();
  }

  /**
   * Returns the number of this gateway's running queries per node, for tests and the status page.
   */
  synchronized Map<String, Integer> running() {
    Map<String, Integer> running = new LinkedHashMap<>();
    nodes.forEach((id, known) -> running.put(id, known.running));
    return running;
  }

  @Override
  public synchronized void close() {
    closed = true;
    nodes.values().forEach(known -> known.channel.shutdownNow());
    nodes.clear();
    accepting = 0;
  }
}
