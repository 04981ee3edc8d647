package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;

/** Passes a Warehouse's Redis settings to a pod. */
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
        .environment(PodEnvironment.REDIS_PREFIX, prefix(names));
    if (external == null) {
      pod.secretVolume(
          "redis", PodEnvironment.REDIS_FOLDER, names.redis(), Map.of(PASSWORD, PASSWORD));
    } else {
      mountSecret(pod, "redis", PodEnvironment.REDIS_FOLDER, external);
    }
  }

  /** Returns the prefix of the Warehouse's keys. */
  static String prefix(WarehouseNames names) {
    return names.namespace() + "." + names.name();
  }

  /** Mounts the Secret of an external Redis, if it has one. */
  static void mountSecret(
      ComponentPodBuilder pod, String volume, String folder, ExternalService redis) {
    if (redis.secretRef() != null) {
      // Redis may need only a password, so every key of the Secret is optional.
      pod.optionalSecretVolume(
          volume,
          folder,
          redis.secretRef().name(),
          Map.of("username", "username", PASSWORD, PASSWORD, "ca.crt", "ca.crt"));
    }
  }
}
