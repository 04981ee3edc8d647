package dev.weir.config;

import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.CacheConfig.Backend;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Optional;

/** Derives and validates the configuration of the shared cache. */
final class SharedCacheSettings {
  private static final long BYTES_MIN = 1L << 20;

  private SharedCacheSettings() {}

  static CacheConfig of(ServerSettings settings) {
    ServerConfig.SharedCache cache = settings.config().sharedCache();
    Backend backend = cache.backend();
    Optional<String> url = cache.redisUrl().filter(text -> !text.isBlank());
    if (url.isPresent() && backend != Backend.REDIS) {
      throw invalid(
          PodEnvironment.SHARED_CACHE_REDIS_URL
              + " requires "
              + PodEnvironment.SHARED_CACHE_BACKEND
              + "=REDIS");
    }
    if (cache.bytesMax().isPresent() && backend == Backend.NONE) {
      throw invalid(PodEnvironment.SHARED_CACHE_BYTES_MAX + " is set, but the cache is disabled");
    }
    if (cache.bytesMax().orElse(BYTES_MIN) < BYTES_MIN) {
      throw invalid(
          PodEnvironment.SHARED_CACHE_BYTES_MAX + " is too small; expected at least 1MiB");
    }
    return new CacheConfig(
        backend,
        cache.bytesMax().orElse(backend.bytesMaxDefault()),
        backend == Backend.REDIS ? redis(settings, url) : null);
  }

  private static RedisConfig redis(ServerSettings settings, Optional<String> url) {
    RedisConfig own;
    try {
      own = settings.redis(url, PodEnvironment.CACHE_REDIS_FOLDER);
    } catch (WeirException e) {
      throw new WeirException(
          e.code(),
          PodEnvironment.SHARED_CACHE_REDIS_URL + " is not a valid Redis URL",
          e.hint(),
          e);
    }
    RedisConfig redis = own == null ? settings.redis() : own;
    if (redis == null) {
      throw invalid(
          "%s=REDIS requires %s or %s"
              .formatted(
                  PodEnvironment.SHARED_CACHE_BACKEND,
                  PodEnvironment.SHARED_CACHE_REDIS_URL,
                  PodEnvironment.REDIS_URL));
    }
    return redis;
  }

  private static WeirException invalid(String problem) {
    return new WeirException(ErrorCode.INVALID_CONFIGURATION, problem);
  }
}
