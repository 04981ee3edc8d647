package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.NodeCache;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.ComputeNodeRecord;
import dev.weir.meta.state.v1.DrainRecord;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Stores the leases of compute nodes. Each renewal is one log entry, which also deletes expired
 * leases; expiry itself needs no log entry. Thread-safe.
 */
public final class ComputeNodeStore {
  /** Maximum number of nodes across all clusters. */
  static final int NODES_MAX = 10_000;

  private static final int DRAINED_MAX = 1_000;
  private static final int TTL_MILLIS_MAX = 60_000;
  private static final int PORT_MAX = 65_535;

  /** Maximum number of expired leases deleted per renewal, which keeps log entries small. */
  private static final int SWEPT_MAX = 100;

  /** The placeholder tenant for lease writes, because compute nodes belong to no tenant. */
  private static final String NO_TENANT = "";

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final Clock clock;

  /** Creates the store. {@code clock} determines lease expiry. */
  public ComputeNodeStore(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  /**
   * Renews a node's lease, or releases it if the TTL is 0.
   *
   * @throws WeirException BAD_REQUEST
   */
  public void renew(RenewNodeRequest request) {
    ComputeNode node = request.getNode();
    byte[] key =
        StateKeys.computeNode(
            NameValidator.check("cluster", node.getCluster()),
            NameValidator.check("node", node.getId()));
    if (request.getTtlMillis() == 0) {
      ConditionalWrite.of(NO_TENANT).delete(key).commit(log);
      return;
    }
    long now = clock.millis();
    ComputeNodeRecord reported = record(node, now, now + ttlMillis(request));
    List<StateView.Entry> all = all();
    ComputeNodeRecord record = assignSlot(reported, all, now);
    List<StateView.Entry> expired = expired(all, now);
    ConditionalWrite write = ConditionalWrite.of(NO_TENANT).put(key, record);
    for (StateView.Entry entry : expired) {
      if (!Arrays.equals(entry.key(), key)) {
        // Delete the lease only if it is unchanged: the node may have renewed it meanwhile.
        write
            .requireUnchanged(
                entry.key(), entry.value().changedAt(), ComputeNodeStore::renewedConcurrently)
            .delete(entry.key());
      }
    }
    try {
      write.commit(log);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.COMMIT_CONFLICT) {
        throw e;
      }
      ConditionalWrite.of(NO_TENANT).put(key, record).commit(log);
    }
  }

  private List<StateView.Entry> all() {
    List<StateView.Entry> all =
        log.read(view -> view.scan(StateKeys.computeNodes(), FROM_FIRST, NODES_MAX));
    if (all.size() >= NODES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the limit of " + NODES_MAX + " compute nodes is reached",
          "Run fewer, larger nodes.");
    }
    return all;
  }

  private static List<StateView.Entry> expired(List<StateView.Entry> all, long now) {
    return all.stream()
        .filter(entry -> parse(entry).getExpiresMillis() <= now)
        .limit(SWEPT_MAX)
        .toList();
  }

  private static ComputeNodeRecord assignSlot(
      ComputeNodeRecord reported, List<StateView.Entry> all, long now) {
    ComputeNodeRecord.Builder node = reported.toBuilder().setSinceMillis(now);
    List<ComputeNodeRecord> others = new ArrayList<>();
    for (StateView.Entry entry : all) {
      ComputeNodeRecord known = parse(entry);
      if (known.getCluster().equals(reported.getCluster()) && known.getExpiresMillis() > now) {
        if (known.getId().equals(reported.getId())) {
          node.setSinceMillis(known.getSinceMillis()).setSeat(known.getSeat());
        } else {
          others.add(known);
        }
      }
    }
    return node.setSeat(NodeSlots.of(node.build(), others, now)).build();
  }

  private static WeirException renewedConcurrently() {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "a compute node renewed its expired lease while the lease was being deleted");
  }

  private static long ttlMillis(RenewNodeRequest request) {
    long millis = Integer.toUnsignedLong(request.getTtlMillis());
    if (millis > TTL_MILLIS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "the lease TTL must be at most " + TTL_MILLIS_MAX + " ms");
    }
    return millis;
  }

  private static ComputeNodeRecord record(ComputeNode node, long now, long expires) {
    int port = node.getPort();
    if (port < 1 || port > PORT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "node '" + node.getId() + "' has no valid port");
    }
    ComputeNodeRecord.Builder record = ComputeNodeRecord.newBuilder();
    if (node.hasCache()) {
      record.setCache(node.getCache().toByteString());
    }
    return record
        .setId(node.getId())
        .setCluster(node.getCluster())
        .setHost(NameValidator.check("host", node.getHost()))
        .setPort(port)
        .setRunning(node.getRunning())
        .setAccepting(node.getAccepting())
        .setPreloads(node.getPreloads())
        .setStandby(node.getStandby())
        .setVersion(node.getVersion())
        .setRenewedMillis(now)
        .setExpiresMillis(expires)
        .build();
  }

  /**
   * Marks exactly the given nodes of a cluster as draining, so that they accept no new queries. The
   * mark is removed from all other nodes of the cluster.
   *
   * @throws WeirException BAD_REQUEST
   */
  public void drain(String cluster, Collection<String> ids) {
    if (ids.size() > DRAINED_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "at most " + DRAINED_MAX + " nodes of a cluster can drain at once, not " + ids.size(),
          "Wait until some of the draining nodes have stopped.");
    }
    byte[] key = StateKeys.drain(NameValidator.check("cluster", cluster));
    Map<String, Long> before = log.read(view -> drained(view, key));
    if (before.keySet().equals(Set.copyOf(ids))) {
      return;
    }
    long now = clock.millis();
    DrainRecord.Builder record = DrainRecord.newBuilder();
    for (String id : new TreeSet<>(ids)) {
      long since = before.getOrDefault(NameValidator.check("node", id), now);
      record.addNodes(DrainRecord.Node.newBuilder().setId(id).setSinceMillis(since));
    }
    ConditionalWrite write = ConditionalWrite.of(NO_TENANT);
    (ids.isEmpty() ? write.delete(key) : write.put(key, record.build())).commit(log);
  }

  private static Map<String, Long> drained(StateView view, byte[] key) {
    Versioned<byte[]> found = view.find(key);
    return found == null
        ? Map.of()
        : RecordParser.parse(found.value(), DrainRecord.parser()).getNodesList().stream()
            .collect(Collectors.toMap(DrainRecord.Node::getId, DrainRecord.Node::getSinceMillis));
  }

  private record Listing(List<StateView.Entry> entries, Map<String, Long> drained) {}

  /**
   * Lists a cluster's nodes that hold a valid lease, sorted by ID.
   *
   * @param version the caller's version; nodes of other versions accept no work from it
   */
  public List<ComputeNode> list(String cluster, String version) {
    byte[] prefix = StateKeys.computeNodes(NameValidator.check("cluster", cluster));
    Listing listing =
        log.read(
            view ->
                new Listing(
                    view.scan(prefix, FROM_FIRST, NODES_MAX),
                    drained(view, StateKeys.drain(cluster))));
    long now = clock.millis();
    return listing.entries().stream()
        .map(ComputeNodeStore::parse)
        .filter(record -> record.getExpiresMillis() > now)
        .map(record -> message(record, listing.drained().getOrDefault(record.getId(), 0L), version))
        .toList();
  }

  private static ComputeNodeRecord parse(StateView.Entry entry) {
    return RecordParser.parse(entry, ComputeNodeRecord.parser());
  }

  private static ComputeNode message(ComputeNodeRecord record, long drainingSince, String version) {
    ComputeNode.Builder node = ComputeNode.newBuilder();
    if (record.hasCache()) {
      node.setCache(RecordParser.parse(record.getCache().toByteArray(), NodeCache.parser()));
    }
    return node.setId(record.getId())
        .setSinceEpochMillis(record.getSinceMillis())
        .setCluster(record.getCluster())
        .setHost(record.getHost())
        .setPort(record.getPort())
        .setRunning(record.getRunning())
        .setAccepting(
            record.getAccepting() && drainingSince == 0 && record.getVersion().equals(version))
        .setDrainingSinceEpochMillis(drainingSince)
        .setRenewedEpochMillis(record.getRenewedMillis())
        .setExpiresEpochMillis(record.getExpiresMillis())
        .setSeat(record.getSeat())
        .setPreloads(record.getPreloads())
        .setStandby(record.getStandby())
        .setVersion(record.getVersion())
        .build();
  }
}
