package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.CacheSettings;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Objects;

/** Passes a Warehouse's cache settings to its gateway, web and worker pods. */
final class CachePodSettings {
  private CachePodSettings() {}

  /** Returns whether the cache is in the Redis of the job queue, which gateways then need too. */
  static boolean usesQueueRedis(Warehouse warehouse) {
    CacheSettings cache = warehouse.getSpec().cache();
    return cache != null && cache.backend() == CacheSettings.Backend.REDIS && cache.redis() == null;
  }

  static void addToGateway(ComponentPodBuilder pod, Warehouse warehouse) {
    if (usesQueueRedis(warehouse)) {
      RedisPodSettings.addTo(pod, warehouse);
    }
    addTo(pod, warehouse, usesQueueRedis(warehouse));
  }

  static void addToWebOrWorker(ComponentPodBuilder pod, Warehouse warehouse) {
    addTo(pod, warehouse, warehouse.getSpec().redis() != null);
  }

  /**
   * Adds the settings to a pod. Does nothing if the Warehouse uses the defaults.
   *
   * @param hasQueueRedis whether the pod has the {@link RedisPodSettings}, which set the prefix
   */
  private static void addTo(ComponentPodBuilder pod, Warehouse warehouse, boolean hasQueueRedis) {
    CacheSettings cache = warehouse.getSpec().cache();
    if (cache == null) {
      return;
    }
    pod.environment(PodEnvironment.SHARED_CACHE_BACKEND, cache.backend().name())
        .environment(
            PodEnvironment.SHARED_CACHE_BYTES_MAX, Objects.toString(cache.bytesMax(), null));
    ExternalService redis = cache.redis();
    if (redis != null) {
      pod.environment(PodEnvironment.SHARED_CACHE_REDIS_URL, redis.url());
      if (!hasQueueRedis) {
        pod.environment(
            PodEnvironment.REDIS_PREFIX, RedisPodSettings.prefix(WarehouseNames.of(warehouse)));
      }
      RedisPodSettings.mountSecret(pod, "cache-redis", PodEnvironment.CACHE_REDIS_FOLDER, redis);
    }
  }
}
