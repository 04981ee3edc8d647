package dev.weir.contracts.cache;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Gauge;

/** The metrics of a {@link SharedCache}. Thread-safe. */
final class CacheMetrics {
  final Counter hits;
  final Counter misses;
  final Counter failures;
  final Gauge available;

  CacheMetrics(CollectorRegistry registry) {
    this.hits = perKind("weir_shared_cache_hits", "Lookups that found an entry.", registry);
    this.misses = perKind("weir_shared_cache_misses", "Lookups that found no entry.", registry);
    this.failures =
        perKind(
            "weir_shared_cache_failures",
            "Lookups and writes that failed or were skipped because the back end is unavailable.",
            registry);
    this.available =
        Gauge.build(
                "weir_shared_cache_available",
                "1 if the cache is in use; 0 if it is disabled or its back end is unavailable.")
            .register(registry);
  }

  private static Counter perKind(String name, String help, CollectorRegistry registry) {
    Counter counter = Counter.build(name, help).labelNames("kind").register(registry);
    for (CacheKey.Kind kind : CacheKey.Kind.values()) {
      counter.labels(kind.label()).inc(0);
    }
    return counter;
  }
}
