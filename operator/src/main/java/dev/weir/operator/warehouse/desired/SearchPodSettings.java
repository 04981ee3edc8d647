package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;

/** Passes a Warehouse's OpenSearch settings to its web pods. */
final class SearchPodSettings {
  private SearchPodSettings() {}

  /** Adds the settings to a pod. Does nothing if each web server has its own index. */
  static void addTo(ComponentPodBuilder pod, Warehouse warehouse) {
    ServiceSettings search = warehouse.getSpec().search();
    ExternalService external = search == null ? null : search.external();
    if (external == null && ManagedServices.search(warehouse) == null) {
      return;
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    String managed = "http://" + names.host(names.search()) + ":" + WarehouseNames.SEARCH_PORT;
    pod.environment(PodEnvironment.SEARCH_URL, external == null ? managed : external.url())
        .environment(PodEnvironment.SEARCH_PREFIX, names.namespace() + "." + names.name());
    if (external != null && external.secretRef() != null) {
      // The Secret may contain only a CA, so every key is optional.
      pod.optionalSecretVolume(
          "search",
          PodEnvironment.SEARCH_FOLDER,
          external.secretRef().name(),
          Map.of("username", "username", "password", "password", "ca.crt", "ca.crt"));
    }
  }
}
