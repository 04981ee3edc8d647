package dev.weir.operator.warehouse;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;

/** Passes a Warehouse's Redis settings to its web and worker pods. */
final class RedisPodSettings {
  static final String PASSWORD = "password";

  private RedisPodSettings() {}

  /** Adds the settings to a pod. Does nothing if jobs use the metadata DB instead. */
  static void addTo(ComponentPodBuilder pod, Warehouse warehouse) {
    ServiceSettings redis = warehouse.getSpec().redis();
    if (redis == null) {
      return;
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    ExternalService external = redis.external();
    String managed = "redis://" + names.host(names.redis()) + ":" + WarehouseNames.REDIS_PORT;
    pod.environment(PodEnvironment.REDIS_URL, external == null ? managed : external.url())
        .environment(PodEnvironment.REDIS_PREFIX, names.namespace() + "." + names.name());
    if (external == null) {
      pod.secretVolume(
          "redis", PodEnvironment.REDIS_FOLDER, names.redis(), Map.of(PASSWORD, PASSWORD));
    } else if (external.secretRef() != null) {
      // Redis may need only a password, so every key of the Secret is optional.
      pod.optionalSecretVolume(
          "redis",
          PodEnvironment.REDIS_FOLDER,
          external.secretRef().name(),
          Map.of("username", "username", PASSWORD, PASSWORD, "ca.crt", "ca.crt"));
    }
  }
}
