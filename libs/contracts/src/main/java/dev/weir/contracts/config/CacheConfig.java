package dev.weir.contracts.config;

import org.jspecify.annotations.Nullable;

/**
 * The settings of the shared cache.
 *
 * @param bytesMax total size of the entries
 * @param redis null unless the back end is Redis
 */
public record CacheConfig(Backend backend, long bytesMax, @Nullable RedisConfig redis) {
  /** The store of the cache's entries. */
  public enum Backend {
    OBJECT_STORE(2_000L << 20),
    /** Small by default, because the job queue may use the same memory. */
    REDIS(64L << 20),
    MEMORY(32L << 20),
    NONE(0);

    private final long bytesMaxDefault;

    Backend(long bytesMaxDefault) {
      this.bytesMaxDefault = bytesMaxDefault;
    }

    public long bytesMaxDefault() {
      return bytesMaxDefault;
    }
  }
}
