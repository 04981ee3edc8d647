package dev.weir.engine.task;

import dev.weir.contracts.meta.v1.ComputeNode;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses the node for a query by rendezvous hashing with bounded load. Queries on the same tables
 * go to the same node, whose cache is warm. Adding or removing a node reassigns only that node's
 * tables, and no node gets much more work than the others. Stateless.
 */
public final class Placement {
  /** Maximum load of a node, as a multiple of the average load. */
  private static final double LOAD_MAX = 1.25;

  private Placement() {}

  /**
   * Indexes nodes by the name that is hashed for placement. The name is based on the node's slot, a
   * number that the meta service reuses for a replacement node, so the replacement inherits its
   * predecessor's tables. A node that restarted at the same address appears only once.
   */
  public static Map<String, ComputeNode> bySlot(Collection<ComputeNode> nodes) {
    Map<String, ComputeNode> byAddress = new TreeMap<>();
    for (ComputeNode node : nodes) {
      byAddress.merge(address(node), node, Placement::newer);
    }
    Map<String, ComputeNode> bySlot = new TreeMap<>();
    byAddress.forEach(
        (address, node) -> {
          // Two nodes can briefly share a slot.
          if (bySlot.putIfAbsent("seat " + node.getSeat(), node) != null) {
            bySlot.put(address, node);
          }
        });
    return bySlot;
  }

  private static ComputeNode newer(ComputeNode one, ComputeNode other) {
    return one.getRenewedEpochMillis() >= other.getRenewedEpochMillis() ? one : other;
  }

  /** Returns the node's {@code host:port}. */
  public static String address(ComputeNode node) {
    return node.getHost() + ":" + node.getPort();
  }

  /**
   * Chooses the node for a query. Returns empty if there are no nodes.
   *
   * @param key placement key, equal for queries that read the same tables
   * @param running number of running queries per node
   */
  public static Optional<String> choose(String key, Map<String, Integer> running) {
    int total = running.values().stream().mapToInt(Integer::intValue).sum();
    int loadMax = loadMax(total + 1, running.size());
    return order(key, running.keySet())
        .filter(node -> running.getOrDefault(node, 0) < loadMax)
        .findFirst();
  }

  /** Returns the nodes that own a table, in order of preference: at most {@code replication}. */
  public static List<String> owners(String tableUuid, int replication, Collection<String> nodes) {
    return order(tableUuid, nodes).limit(replication).toList();
  }

  /**
   * Chooses the node for a query among the owners of a table, with bounded load. Another node is
   * chosen only if no owner has a free slot.
   */
  public static Optional<String> chooseOwner(
      String tableUuid, int replication, Map<String, Integer> running, int slots) {
    Map<String, Integer> free = new HashMap<>(running);
    free.keySet().retainAll(owners(tableUuid, replication, running.keySet()));
    free.values().removeIf(load -> load >= slots);
    return choose(tableUuid, free).or(() -> chooseForWrite(tableUuid, running, slots));
  }

  /**
   * Chooses the node for a write. Unlike a query, it leaves its first choice only if that node has
   * no free slot, because the writers of a table take turns on one node but conflict across nodes.
   */
  public static Optional<String> chooseForWrite(
      String key, Map<String, Integer> running, int slots) {
    return order(key, running.keySet())
        .filter(node -> running.getOrDefault(node, 0) < slots)
        .findFirst()
        .or(() -> choose(key, running));
  }

  /**
   * Returns the other node that is most likely to have cached the query's files: the best-ranked
   * node apart from {@code chosen}. That node either ran such queries before {@code chosen} joined,
   * or is the first choice but was overloaded.
   */
  public static Optional<String> peer(String key, Collection<String> nodes, String chosen) {
    return order(key, nodes).filter(node -> !node.equals(chosen)).findFirst();
  }

  private static Stream<String> order(String key, Collection<String> nodes) {
    return nodes.stream()
        .sorted(
            Comparator.comparingLong((String node) -> weight(key, node))
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
  }

  /**
   * Returns the most queries that one node may run when {@code total} queries run on {@code nodes}
   * nodes.
   */
  static int loadMax(int total, int nodes) {
    return nodes == 0 ? 0 : (int) Math.ceil(LOAD_MAX * total / nodes);
  }

  /**
   * Hashes key and node with FNV-1a, then applies the MurmurHash3 finalizer so that similar names
   * get unrelated weights.
   */
  private static long weight(String key, String node) {
    long hash = 0xcbf29ce484222325L;
    for (byte b : (key + '\0' + node).getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
    }
    hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return hash ^ (hash >>> 33);
  }
}
