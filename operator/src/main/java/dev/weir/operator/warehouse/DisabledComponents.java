package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.CacheSettings;
import dev.weir.crds.warehouse.DisabledComponent;
import dev.weir.crds.warehouse.OptionalComponent;
import dev.weir.crds.warehouse.Profile;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.operator.warehouse.desired.IngressObjects;
import dev.weir.operator.warehouse.desired.ManagedServices;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import java.util.ArrayList;
import java.util.List;

/** Lists the optional components that are disabled for a Warehouse in a cluster. */
final class DisabledComponents {
  private DisabledComponents() {}

  static List<DisabledComponent> of(Warehouse warehouse) {
    WarehouseSpec spec = warehouse.getSpec();
    List<DisabledComponent> disabled = new ArrayList<>();
    if (spec.redis() == null) {
      disabled.add(OptionalComponent.REDIS.disabled("spec.redis"));
    }
    if (spec.cacheBackend() == CacheSettings.Backend.NONE) {
      disabled.add(OptionalComponent.CACHE.disabled("spec.cache.backend"));
    }
    if (WarehouseModel.workersMin(warehouse) == 0) {
      disabled.add(
          OptionalComponent.WORKER.disabled(
              spec.worker() == null ? "spec.worker" : "spec.worker.replicasMin"));
    }
    boolean externalSearch = spec.search() != null && spec.search().external() != null;
    if (!externalSearch && ManagedServices.search(warehouse) == null) {
      disabled.add(
          OptionalComponent.SEARCH.disabled(
              spec.profile() == Profile.PRODUCTION ? "spec.search.external" : "spec.search"));
    }
    if (spec.mail() == null) {
      disabled.add(OptionalComponent.MAIL.disabled("spec.mail"));
    }
    if (IngressObjects.externalUrl(warehouse).isEmpty()) {
      disabled.add(OptionalComponent.INGRESS.disabled("spec.web.ingress"));
    }
    return disabled;
  }
}
