package dev.weir.engine.gateway.remote;

import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Determines which tables' queries are routed to a given compute node. Supplies a predicate on
 * table UUIDs. Uses the gateways' placement rule, assuming the current set of nodes and an idle
 * cluster.
 *
 * @param address the node's {@code host:port}
 */
public record TableAffinity(MetaServiceBlockingStub meta, String cluster, String address)
    implements Supplier<Predicate<String>> {
  private static final long META_MILLIS = 2_000;

  @Override
  public Predicate<String> get() {
    Map<String, ComputeNode> nodes =
        Placement.bySlot(
            meta
                .withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS)
                .listNodes(ListNodesRequest.newBuilder().setCluster(cluster).build())
                .getNodesList()
                .stream()
                .filter(ComputeNode::getAccepting)
                .toList());
    Map<String, Integer> idle = new HashMap<>();
    nodes.keySet().forEach(name -> idle.put(name, 0));
    return table ->
        Placement.choose(table, idle)
            .map(name -> Placement.address(nodes.get(name)))
            .filter(address::equals)
            .isPresent();
  }
}
