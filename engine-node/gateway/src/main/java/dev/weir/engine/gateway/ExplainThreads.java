package dev.weir.engine.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;

/**
 * Stores each caller's {@code SET max_threads} value, which EXPLAIN PIPELINE displays. Thread-safe.
 */
final class ExplainThreads {
  private static final int CALLERS_MAX = 10_000;

  private final Cache<String, Integer> threadsByCaller =
      Caffeine.newBuilder().maximumSize(CALLERS_MAX).build();

  void put(Caller caller, int threads) {
    threadsByCaller.put(key(caller), threads);
  }

  /** Returns the caller's value, or 0 if none is set. */
  int find(Caller caller) {
    Integer threads = threadsByCaller.getIfPresent(key(caller));
    return threads == null ? 0 : threads;
  }

  private static String key(Caller caller) {
    return caller.tenant() + "|" + caller.principal();
  }
}
