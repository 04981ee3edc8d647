package dev.weir.engine.gateway.remote;

import dev.weir.contracts.meta.v1.ComputeNode;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which node runs a query: rendezvous hashing, so that queries of the same tables meet warm caches
 * and a node that comes or goes moves no more than its share; with bounded load, so that no node
 * has much more to do than the others. Pure.
 */
final class Placement {
  /** How far above the average a node may be. */
  private static final double LOAD_MAX = 1.25;

  private Placement() {}

  /**
   * Nodes by the names that they are placed by: their seats, so that who comes for one that has
   * gone gets its tables. A node that started again at its address is there once.
   */
  static Map<String, ComputeNode> bySeat(Collection<ComputeNode> nodes) {
    Map<String, ComputeNode> byAddress = new TreeMap<>();
    for (ComputeNode node : nodes) {
      byAddress.merge(address(node), node, Placement::newer);
    }
    Map<String, ComputeNode> bySeat = new TreeMap<>();
    byAddress.forEach(
        (address, node) -> {
          // Two may have the same one for a moment, and one of an older meta node has none.
          if (bySeat.putIfAbsent("seat " + node.getSeat(), node) != null) {
            bySeat.put(address, node);
          }
        });
    return bySeat;
  }

  private static ComputeNode newer(ComputeNode one, ComputeNode other) {
    return one.getRenewedEpochMillis() >= other.getRenewedEpochMillis() ? one : other;
  }

  /** {@code host:port}. */
  static String address(ComputeNode node) {
    return node.getHost() + ":" + node.getPort();
  }

  /**
   * The node for a query.
   *
   * @param key equal for queries that read the same tables
   * @param running queries by node; empty: there is none
   */
  static Optional<String> choose(String key, Map<String, Integer> running) {
    int total = running.values().stream().mapToInt(Integer::intValue).sum();
    int loadMax = loadMax(total + 1, running.size());
    return order(key, running.keySet())
        .filter(node -> running.getOrDefault(node, 0) < loadMax)
        .findFirst();
  }

  /**
   * The other node that is most likely to have what such a query reads: where it would run if the
   * chosen one had not just come, or had it not too much to do.
   */
  static Optional<String> neighbour(String key, Collection<String> nodes, String chosen) {
    return order(key, nodes).filter(node -> !node.equals(chosen)).findFirst();
  }

  private static Stream<String> order(String key, Collection<String> nodes) {
    return nodes.stream()
        .sorted(
            Comparator.comparingLong((String node) -> weight(key, node))
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Queries that a node may have when so many run on so many nodes. */
  static int loadMax(int total, int nodes) {
    return nodes == 0 ? 0 : (int) Math.ceil(LOAD_MAX * total / nodes);
  }

  /** FNV-1a over both, and the last steps of MurmurHash3, without which near names stay near. */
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
