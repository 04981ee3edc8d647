package dev.weir.operator.scaling;

import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.DrainNodesRequest;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lists and drains the nodes of compute clusters through their Warehouse's meta service.
 * Thread-safe.
 */
public final class NodeDrainer {
  private static final long CALL_MILLIS_MAX = 2_000;

  private final ComponentAddresses addresses;
  private final Function<WarehouseNames, ComponentCredentials> credentialsProvider;

  /**
   * @param credentialsProvider provides the operator's credentials for a Warehouse
   */
  public NodeDrainer(
      ComponentAddresses addresses,
      Function<WarehouseNames, ComponentCredentials> credentialsProvider) {
    this.addresses = addresses;
    this.credentialsProvider = credentialsProvider;
  }

  /**
   * Marks all but {@code keep} nodes as draining, so that they take no new queries, and unmarks the
   * others.
   *
   * @param members the number of meta members
   * @param keep the number of nodes to retain
   * @param ordered whether pods are removed in ordinal order
   * @return the nodes to remove, and whether they are drained
   * @throws dev.weir.contracts.error.WeirException UNAVAILABLE if no member responds
   */
  DrainPlan drainTo(
      WarehouseNames warehouse, int members, String cluster, int keep, boolean ordered) {
    return callAnyMember(
        warehouse,
        members,
        meta -> {
          List<ComputeNode> nodes =
              meta.listNodes(ListNodesRequest.newBuilder().setCluster(cluster).build())
                  .getNodesList();
          DrainPlan plan = DrainPlan.of(nodes, keep, ordered);
          if (!plan.isApplied(nodes)) {
            var unused =
                meta.drainNodes(
                    DrainNodesRequest.newBuilder()
                        .setCluster(cluster)
                        .addAllIds(plan.ids())
                        .build());
          }
          return plan;
        });
  }

  /**
   * Lists the live nodes of a cluster.
   *
   * @throws dev.weir.contracts.error.WeirException UNAVAILABLE if no member responds
   */
  List<ComputeNode> list(WarehouseNames warehouse, int members, String cluster) {
    ListNodesRequest request = ListNodesRequest.newBuilder().setCluster(cluster).build();
    return callAnyMember(warehouse, members, meta -> meta.listNodes(request).getNodesList());
  }

  /** Runs a call on the first meta member that responds. */
  private <A> A callAnyMember(
      WarehouseNames warehouse, int members, Function<MetaServiceBlockingStub, A> call) {
    ComponentCredentials credentials = credentialsProvider.apply(warehouse);
    StatusRuntimeException failure = null;
    for (int ordinal = 0; ordinal < members; ordinal++) {
      ManagedChannel channel =
          credentials
              .channel(addresses.metaService(warehouse, ordinal), warehouse.metaName())
              .build();
      try {
        return call.apply(
            MetaServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_MILLIS_MAX, TimeUnit.MILLISECONDS));
      } catch (StatusRuntimeException e) {
        failure = e;
        if (!isRetryableOnOtherMember(e)) {
          break;
        }
      } finally {
        channel.shutdownNow();
      }
    }
    throw MetaErrors.fromStatus(orUnavailable(failure));
  }

  private static boolean isRetryableOnOtherMember(StatusRuntimeException failure) {
    Status.Code code = failure.getStatus().getCode();
    return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
  }

  private static StatusRuntimeException orUnavailable(@Nullable StatusRuntimeException failure) {
    return failure == null ? Status.UNAVAILABLE.asRuntimeException() : failure;
  }
}
