package dev.weir.engine.cache.file;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.util.List;
import java.util.function.LongSupplier;

/** Prometheus metrics of the data file cache. Thread-safe. */
public final class FileCacheMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  private final Counter hits;
  private final Counter misses;
  private final Counter bytesFetched;
  private final Counter bytesStreamed;
  private final Counter reverifications;
  private final Counter peerBytes;
  private final Counter evictions;
  private final Counter hedges;
  private final Histogram fetchSeconds;
  private final CollectorRegistry registry;

  /**
   * @param registry the registry to register with; it can hold the metrics of only one cache
   */
  public FileCacheMetrics(CollectorRegistry registry) {
    this.registry = registry;
    hits =
        Counter.build(
                "weir_file_cache_hits", "Data file columns that queries found in the local cache.")
            .register(registry);
    misses =
        Counter.build(
                "weir_file_cache_misses", "Data file columns that had to be fetched for queries.")
            .register(registry);
    bytesFetched =
        Counter.build(
                "weir_file_cache_fetched_bytes", "Data file bytes fetched from the object store.")
            .register(registry);
    bytesStreamed =
        Counter.build(
                "weir_file_cache_streamed_bytes",
                "Data file bytes fetched for scans of tables that do not fit in the cache.")
            .register(registry);
    peerBytes =
        Counter.build(
                "weir_file_cache_neighbour_bytes",
                "Data file bytes fetched from another node instead of the object store.")
            .register(registry);
    evictions =
        Counter.build("weir_file_cache_evictions", "Data file columns evicted from the cache.")
            .register(registry);
    hedges =
        Counter.build(
                "weir_file_cache_hedges",
                "Hedged object store requests, sent because the first response was slow.")
            .register(registry);
    fetchSeconds =
        Histogram.build("weir_file_cache_fetch_seconds", "Latency of object store requests.")
            .buckets(.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10)
            .register(registry);
    reverifications =
        Counter.build(
                "weir_file_cache_doubts",
                "Queries retried because their cached data files were unreadable.")
            .register(registry);
  }

  void recordReverification() {
    reverifications.inc();
  }

  void recordLookups(int found, int missing) {
    hits.inc(found);
    misses.inc(missing);
  }

  long hits() {
    return (long) hits.get();
  }

  long misses() {
    return (long) misses.get();
  }

  void fetched(long bytes) {
    bytesFetched.inc(bytes);
  }

  void streamed(long bytes) {
    bytesFetched.inc(bytes);
    bytesStreamed.inc(bytes);
  }

  void fetchedFromPeer(long bytes) {
    peerBytes.inc(bytes);
  }

  void evicted(int columns) {
    evictions.inc(columns);
  }

  void hedged() {
    hedges.inc();
  }

  void recordLatency(long nanos) {
    fetchSeconds.observe(nanos / NANOS_PER_SECOND);
  }

  void watch(LongSupplier cachedBytes) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_file_cache_bytes",
                "Data file bytes cached on this node or being fetched.",
                cachedBytes.getAsLong()));
      }
    }.register(registry);
  }
}
