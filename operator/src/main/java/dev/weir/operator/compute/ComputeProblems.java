package dev.weir.operator.compute;

import dev.weir.contracts.config.ComputeVolume;
import dev.weir.crds.cluster.Cache;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterSpec;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.ObjectNames;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.disk.ClaimedDisks;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.pod.Claims;
import dev.weir.operator.pod.PodProblems;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the reasons why a ComputeCluster cannot be accepted. */
public final class ComputeProblems {
  private ComputeProblems() {}

  /** Validates a ComputeCluster against its Warehouse and its live StatefulSet. */
  public static Optional<String> find(ComputeCluster cluster, KubernetesClient client) {
    Warehouse warehouse =
        client
            .resources(Warehouse.class)
            .inNamespace(cluster.namespaceOrDefault())
            .withName(cluster.getSpec().warehouseRef().name())
            .get();
    return findInSpec(cluster, warehouse, client).or(() -> findInDisks(cluster, client));
  }

  /** Returns the warnings about settings that are accepted but unsafe. */
  public static List<String> warnings(ComputeClusterSpec spec) {
    if (spec.runsTrino()) {
      return TrinoProblems.warnings(spec);
    }
    String spill = spec.limits().spill();
    int freePercent = 100 - ComputeVolume.CACHE_PERCENT;
    BigDecimal free = bytes(spec.cache().size()).multiply(BigDecimal.valueOf(freePercent, 2));
    if (spill == null || bytes(spill).compareTo(free) <= 0) {
      return List.of();
    }
    return List.of(
        ("spec.limits.spill (%s) exceeds the %d%% of spec.cache.size (%s) that the cache leaves"
                + " free, so one query can fill a node's volume and get its pod evicted; remove"
                + " or lower the limit, or raise spec.cache.size")
            .formatted(spill, freePercent, spec.cache().size()));
  }

  private static BigDecimal bytes(String quantity) {
    return Quantity.getAmountInBytes(new Quantity(quantity));
  }

  /**
   * Validates the name, the pod settings and the engine's settings.
   *
   * @param warehouse null if it does not exist
   */
  static Optional<String> findInSpec(
      ComputeCluster cluster, @Nullable Warehouse warehouse, KubernetesClient client) {
    int length = cluster.getMetadata().getName().length();
    return length > ObjectNames.LABEL_MAX
        ? Optional.of(
            "metadata.name: %d characters do not fit into a label of the pods; use at most %d"
                .formatted(length, ObjectNames.LABEL_MAX))
        : PodProblems.find(cluster, warehouse, client)
            .or(
                () ->
                    Optional.of(TrinoProblems.find(cluster, warehouse))
                        .filter(problems -> !problems.isEmpty())
                        .map(Problems::text));
  }

  private static Optional<String> findInDisks(ComputeCluster cluster, KubernetesClient client) {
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
                DiskChange.problem(client, disks, observed)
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
