package dev.weir.engine.compute;

import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.task.Placement;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Determines which tables a compute node owns. Supplies a predicate on a table's UUID and
 * replication factor. Uses the gateways' placement rule with the current set of nodes.
 *
 * @param address the node's {@code host:port}
 */
public record TableAffinity(MetaServiceBlockingStub meta, String cluster, String address)
    implements Supplier<BiPredicate<String, Integer>> {
  private static final long META_MILLIS = 2_000;

  @Override
  public BiPredicate<String, Integer> get() {
    Map<String, ComputeNode> nodes =
        Placement.bySlot(
            meta
                .withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS)
                .listNodes(
                    ListNodesRequest.newBuilder()
                        .setCluster(cluster)
                        .setVersion(VersionCheck.VERSION)
                        .build())
                .getNodesList()
                .stream()
                .filter(ComputeNode::getAccepting)
                .toList());
    return (table, replication) ->
        Placement.owners(table, replication, nodes.keySet()).stream()
            .map(name -> Placement.address(nodes.get(name)))
            .anyMatch(address::equals);
  }
}
