package dev.weir.operator.compute;

import dev.weir.crds.cluster.Cache;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.disk.ClaimedDisks;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.pod.Claims;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;

/** Finds the reasons why a ComputeCluster cannot be accepted. */
public final class ComputeProblems {
  private ComputeProblems() {}

  /** Validates a ComputeCluster against its live StatefulSet and returns the first problem. */
  public static Optional<String> find(ComputeCluster cluster, KubernetesClient client) {
    StatefulSet live =
        client
            .apps()
            .statefulSets()
            .inNamespace(cluster.namespaceOrDefault())
            .withName(ComputeModel.nameOf(cluster))
            .get();
    ObservedObjects observed = ObservedObjects.of(live == null ? List.of() : List.of(live));
    return disks(cluster).stream()
        .flatMap(
            disks ->
                disks
                    .problem(observed)
                    .or(() -> DiskChange.dryRunError(client, disks, observed))
                    .stream())
        .findFirst();
  }

  /** Returns the desired cache volumes, or an empty list if the cache is ephemeral. */
  static List<ClaimedDisks> disks(ComputeCluster cluster) {
    Cache cache = cluster.getSpec().cache();
    return cache.storageClassName() == null
        ? List.of()
        : List.of(
            new ClaimedDisks(
                "spec.cache",
                ComputeModel.nameOf(cluster),
                Claims.of(WarehouseNames.DATA, cache.size(), cache.storageClassName())));
  }
}
