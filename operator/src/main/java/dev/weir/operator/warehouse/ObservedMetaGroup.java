package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseComponentStatus;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.membership.MetaMemberStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The meta group of a Warehouse at the start of a reconcile.
 *
 * @param founded whether the stored status records that the group exists
 * @param credentials empty until the operator has generated them
 * @param statuses the statuses of the pods that responded, by ordinal
 */
record ObservedMetaGroup(
    int replicas,
    boolean founded,
    Optional<ComponentCredentials> credentials,
    Map<Integer, MetaMemberStatus> statuses) {

  static ObservedMetaGroup fetch(
      MetaGroupClient group, Warehouse warehouse, ObservedObjects observed) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    int replicas = metaReplicas(warehouse, observed);
    int pods = Math.max(replicas, warehouse.getSpec().meta().replicas());
    Optional<ComponentCredentials> credentials = ComponentCredentialsReader.of(names, observed);
    Map<Integer, MetaMemberStatus> statuses =
        replicas == 0 || credentials.isEmpty()
            ? Map.of()
            : group.fetchStatuses(names, credentials.get(), pods);
    return new ObservedMetaGroup(replicas, isFounded(warehouse), credentials, statuses);
  }

  /** Returns the first pod's probe of the object store, or the stored one if no pod reports any. */
  List<StoreCapabilityStatus> storeCapabilities(Warehouse warehouse) {
    WarehouseStatus stored = warehouse.getStatus();
    return statuses.values().stream()
        .map(MetaMemberStatus::storeCapabilities)
        .filter(probed -> !probed.isEmpty())
        .findFirst()
        .orElse(stored == null ? List.of() : stored.storeCapabilities());
  }

  static boolean isFounded(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null && Boolean.TRUE.equals(status.metaFounded());
  }

  /**
   * Returns the current number of meta replicas. While the StatefulSet is being recreated, returns
   * the count in the status, so that the new StatefulSet has a pod for every member of the Raft
   * group.
   */
  private static int metaReplicas(Warehouse warehouse, ObservedObjects observed) {
    return observed
        .find(StatefulSet.class, WarehouseNames.of(warehouse).meta())
        .map(set -> set.getSpec().getReplicas())
        .orElseGet(() -> isFounded(warehouse) ? metaReplicasInStatus(warehouse.getStatus()) : 0);
  }

  private static int metaReplicasInStatus(WarehouseStatus status) {
    return status.parts().stream()
        .filter(component -> component.name().equals(WarehouseNames.META))
        .mapToInt(WarehouseComponentStatus::replicas)
        .sum();
  }
}
