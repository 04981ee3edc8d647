package dev.weir.engine.analyzer.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import dev.weir.contracts.error.WeirException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/**
 * Fills a cache from the object store, sharing one load among concurrent requests for a key.
 * Thread-safe.
 *
 * <p>Caffeine's built-in loading is not used because it holds a lock. During an object store
 * outage, queries waiting for that lock could not be cancelled, and would time out one after
 * another.
 */
public final class SingleFlightLoader<K, V> {
  private final Cache<K, V> cache;
  private final ConcurrentMap<K, CountDownLatch> loading = new ConcurrentHashMap<>();

  public SingleFlightLoader(Cache<K, V> cache) {
    this.cache = cache;
  }

  public void clear() {
    cache.invalidateAll();
  }

  /**
   * Returns the cached value or the result of {@code loader}. If another thread's load fails, each
   * waiting thread runs its own load.
   *
   * @throws WeirException CANCELLED if the thread is interrupted while waiting
   */
  public V load(K key, Function<K, V> loader) {
    V cached = cache.getIfPresent(key);
    if (cached != null) {
      return cached;
    }
    CountDownLatch done = new CountDownLatch(1);
    CountDownLatch other = loading.putIfAbsent(key, done);
    try {
      if (other != null) {
        other.await();
      }
      cached = cache.getIfPresent(key);
      if (cached != null) {
        return cached;
      }
      V loaded = loader.apply(key);
      V winner = cache.asMap().putIfAbsent(key, loaded);
      return winner == null ? loaded : winner;
    } catch (InterruptedException e) {
      throw WeirException.interrupted("the query was interrupted", e);
    } finally {
      loading.remove(key, done);
      done.countDown();
    }
  }
}
