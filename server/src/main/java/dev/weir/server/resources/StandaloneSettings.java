package dev.weir.server.resources;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.WeirResource;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Profile;
import dev.weir.crds.warehouse.Warehouse;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Stores the settings of the applied Warehouse and ComputeClusters in the meta service, as the
 * operator does. If several Warehouses exist, only the first by namespace and name takes effect.
 * The same rule applies to ComputeClusters that have the same name. Thread-safe.
 */
final class StandaloneSettings {
  private static final Set<String> KINDS =
      Set.of(Kind.WAREHOUSE.text(), Kind.COMPUTE_CLUSTER.text());

  private final ResourceStore store;
  private final MetaServiceBlockingStub meta;

  /** UIDs of resources that are being deleted and may still be in the store. */
  private final Set<String> deleted = new HashSet<>();

  StandaloneSettings(ResourceStore store, MetaServiceBlockingStub meta) {
    this.store = store;
    this.meta = meta;
  }

  /** A backup from Kubernetes can restore clusters without their resources. */
  boolean needsPublishing() {
    return store.list().stream().anyMatch(stored -> KINDS.contains(stored.key().kind()))
        || new WarehouseSettingsCache(meta).load().getClustersCount() > 0;
  }

  /**
   * Stores the settings and returns once they are in effect.
   *
   * @return the UIDs of the resources whose settings are in effect
   * @throws WeirException if meta is unavailable
   */
  synchronized Set<String> publish() {
    List<? extends WeirResource<?, ?>> resources =
        store.list().stream()
            .filter(stored -> KINDS.contains(stored.key().kind()))
            .map(StandaloneReconciler::typed)
            .toList();
    deleted.retainAll(resources.stream().map(StandaloneSettings::uid).toList());
    Warehouse warehouse = null;
    Map<String, ComputeCluster> clusters = new LinkedHashMap<>();
    for (WeirResource<?, ?> resource : resources) {
      if (deleted.contains(uid(resource))) {
        continue;
      }
      if (resource instanceof ComputeCluster cluster) {
        clusters.putIfAbsent(cluster.getMetadata().getName(), cluster);
      } else if (warehouse == null
          && resource instanceof Warehouse candidate
          && candidate.getSpec().profile() != Profile.PRODUCTION) {
        warehouse = candidate;
      }
    }
    put(WarehouseSettingsFactory.standalone(warehouse, clusters.values()));
    Set<String> effective =
        new HashSet<>(clusters.values().stream().map(StandaloneSettings::uid).toList());
    if (warehouse != null) {
      effective.add(uid(warehouse));
    }
    return effective;
  }

  /** Stores the settings again, leaving out those of a resource that is about to be deleted. */
  synchronized void remove(WeirResource<?, ?> resource) {
    deleted.add(uid(resource));
    try {
      var unused = publish();
    } catch (WeirException e) {
      deleted.remove(uid(resource));
      throw e;
    }
  }

  private void put(WarehouseSettings settings) {
    try {
      WarehouseSettingsCache.put(meta, settings);
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the process is stopping",
          "Try again after the server has restarted.",
          e);
    }
  }

  private static String uid(WeirResource<?, ?> resource) {
    return resource.getMetadata().getUid();
  }
}
