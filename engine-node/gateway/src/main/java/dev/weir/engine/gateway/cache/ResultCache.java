package dev.weir.engine.gateway.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStats;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.result.StoredResult;
import dev.weir.storage.iceberg.RecentVersions;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches query results by {@link ResultKey}. Results are held in memory; those that were expensive
 * to compute or are requested again are also written to the shared cache. Bounded in bytes.
 * Thread-safe.
 */
public final class ResultCache {
  /** Estimated memory overhead of a cache entry in bytes, in addition to the size of its result. */
  private static final int ENTRY_BYTES = 2_000;

  /**
   * The execution time from which a result is written to the shared cache. Rerunning a faster query
   * costs no more than writing and reading its result.
   */
  private static final long EXPENSIVE_MICROS = 100_000;

  /** The number of table versions for which one request's results stay in memory. */
  private static final int VERSIONS_MAX = 4;

  /**
   * A cached result.
   *
   * @param result the result, on which the cache holds its own reference
   * @param stats statistics of the execution that produced the result
   * @param name the key's {@link ResultKey#name}, which is expensive to compute for each hit
   */
  public record Entry(StoredResult result, QueryStats stats, String name) {}

  private final LongSupplier bytesMax;
  private final long entryBytesMax;
  private final @Nullable SharedResultCache shared;
  private final Cache<ResultKey, Entry> entries;
  private final RecentVersions<ResultKey> versions;
  private volatile long appliedBytesMax;

  /**
   * Creates the cache.
   *
   * @param bytesMax supplies the size limit, which may change at any time; 0 disables the cache
   * @param shared the cache shared with other gateways; null if disabled
   */
  public ResultCache(
      LongSupplier bytesMax, long entryBytesMax, @Nullable SharedResultCache shared) {
    this.bytesMax = bytesMax;
    this.appliedBytesMax = bytesMax.getAsLong();
    this.entryBytesMax = entryBytesMax;
    this.shared = shared;
    this.entries =
        Caffeine.newBuilder()
            .maximumWeight(appliedBytesMax)
            .<ResultKey, Entry>weigher(
                (key, entry) ->
                    (int) Math.min(Integer.MAX_VALUE, entry.result().bytes() + ENTRY_BYTES))
            .removalListener(
                (@Nullable ResultKey key, @Nullable Entry entry, RemovalCause cause) -> {
                  if (entry != null) {
                    entry.result().close();
                  }
                })
            .build();
    this.versions = new RecentVersions<>(VERSIONS_MAX, entries::invalidate);
  }

  /**
   * Returns whether results are cached. First applies any change of the size limit, evicting
   * entries that no longer fit.
   */
  public boolean isEnabled() {
    if (bytesMax.getAsLong() != appliedBytesMax) {
      resize();
    }
    return appliedBytesMax > 0 && (shared == null || shared.isEnabled());
  }

  private synchronized void resize() {
    appliedBytesMax = bytesMax.getAsLong();
    entries.policy().eviction().orElseThrow().setMaximum(appliedBytesMax);
    entries.cleanUp();
  }

  /**
   * Looks up a cached result in memory and then in the shared cache. Returns null on a miss;
   * otherwise the caller must close the result.
   */
  public @Nullable Entry load(ResultKey key) {
    Entry local = find(key);
    if (local != null) {
      if (shared != null) {
        shared.offer(local.name(), local.result(), local.stats());
      }
      return local;
    }
    String name = key.name();
    SharedResultCache.Hit found = shared == null ? null : shared.find(name);
    if (found == null) {
      return null;
    }
    store(key, new Entry(found.result().retain(), found.stats(), name));
    return new Entry(found.result(), found.stats(), name);
  }

  /**
   * Looks up a cached result in memory only. Returns null on a miss; otherwise the caller must
   * close the result.
   */
  public @Nullable Entry find(ResultKey key) {
    Entry entry = entries.getIfPresent(key);
    if (entry == null) {
      return null;
    }
    try {
      StoredResult retained = entry.result().retain();
      return new Entry(retained, entry.stats(), entry.name());
    } catch (WeirException evicted) {
      // The result's data was deleted from local result storage to free space, so drop the cache
      // entry.
      entries.invalidate(key);
      return null;
    }
  }

  /** Caches a result if it is small enough. The cache takes its own reference. */
  public void put(ResultKey key, StoredResult result, QueryStats stats) {
    if (result.bytes() <= entryBytesMax()) {
      String name = key.name();
      store(key, new Entry(result.retain(), stats, name));
      if (shared != null && stats.runMicros() >= EXPENSIVE_MICROS) {
        shared.offer(name, result, stats);
      }
    }
  }

  private void store(ResultKey key, Entry entry) {
    entries.put(key, entry);
    versions.add(key.series(), key);
  }

  /**
   * Returns a digest of the key and the engine build, or null without a shared cache.
   *
   * @param rowsMax the cluster's row limit, which is not checked again when an export is reused
   */
  public @Nullable String digest(ResultKey key, long rowsMax) {
    return shared == null ? null : shared.key(key.name() + "/" + rowsMax).digest();
  }

  /** Returns the size of the largest cacheable result. */
  public long entryBytesMax() {
    return Math.min(entryBytesMax, appliedBytesMax);
  }

  /** Evicts all entries. */
  public void clear() {
    entries.invalidateAll();
    entries.cleanUp();
  }
}
