package dev.weir.operator.warehouse;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.PartPod;
import java.util.Map;

/** The Redis of a Warehouse as its web servers and workers are told of it. Pure. */
final class RedisSettings {
  static final String PASSWORD = "password";

  private RedisSettings() {}

  /** Tells a pod; nothing where the metadata DB carries the jobs. */
  static void into(PartPod pod, Warehouse warehouse) {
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
      pod.secretFolder(
          "redis", PodEnvironment.REDIS_FOLDER, names.redis(), Map.of(PASSWORD, PASSWORD));
    } else if (external.secretRef() != null) {
      // It may want a password alone, so that no key of the Secret has to be there.
      pod.optionalSecretFolder(
          "redis",
          PodEnvironment.REDIS_FOLDER,
          external.secretRef().name(),
          Map.of("username", "username", PASSWORD, PASSWORD, "ca.crt", "ca.crt"));
    }
  }
}
