package dev.weir.server.component;

import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.cache.MemoryCacheBackend;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.CacheConfig;
import dev.weir.queue.redis.RedisCacheBackend;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.ObjectStoreCacheBackend;
import io.prometheus.client.CollectorRegistry;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Supplier;

/** Opens the shared cache of a process. */
public final class SharedCaches {
  private SharedCaches() {}

  /** Opens the cache on the configured back end, without waiting for it. The caller closes it. */
  public static SharedCache open(
      CacheConfig config, Supplier<ObjectStore> store, CollectorRegistry metrics) {
    InstantSource clock = InstantSource.system();
    CacheBackend backend =
        switch (config.backend()) {
          case OBJECT_STORE -> ObjectStoreCacheBackend.open(store, config.bytesMax(), clock);
          case REDIS ->
              RedisCacheBackend.open(
                  Objects.requireNonNull(config.redis()), config.bytesMax(), clock);
          case MEMORY -> new MemoryCacheBackend(config.bytesMax(), clock);
          case NONE -> null;
        };
    return new SharedCache(backend, clock, metrics);
  }
}
