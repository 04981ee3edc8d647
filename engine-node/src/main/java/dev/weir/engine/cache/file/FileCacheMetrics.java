package dev.weir.engine.cache.file;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.util.List;
import java.util.function.LongSupplier;

/** What the cache of data files tells Prometheus. Thread-safe. */
public final class FileCacheMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  private final Counter hits;
  private final Counter misses;
  private final Counter bytesFetched;
  private final Counter doubts;
  private final Counter neighbourBytes;
  private final Counter evictions;
  private final Counter hedges;
  private final Histogram fetchSeconds;
  private final CollectorRegistry registry;

  /**
   * @param registry where they are shown; each can hold the metrics of one cache
   */
  public FileCacheMetrics(CollectorRegistry registry) {
    this.registry = registry;
    hits =
        Counter.build(
                "weir_file_cache_hits", "Columns of data files that a query found on this machine.")
            .register(registry);
    misses =
        Counter.build(
                "weir_file_cache_misses", "Columns of data files that a query had to have fetched.")
            .register(registry);
    bytesFetched =
        Counter.build("weir_file_cache_fetched_bytes", "Bytes of data files that were fetched.")
            .register(registry);
    neighbourBytes =
        Counter.build(
                "weir_file_cache_neighbour_bytes",
                "Bytes of data files that came from another node, not from the object store.")
            .register(registry);
    evictions =
        Counter.build("weir_file_cache_evictions", "Columns of data files that went to make room.")
            .register(registry);
    hedges =
        Counter.build(
                "weir_file_cache_hedges",
                "Requests to the object store that were made again because the answer was late.")
            .register(registry);
    fetchSeconds =
        Histogram.build(
                "weir_file_cache_fetch_seconds", "How long the object store took for an answer.")
            .buckets(.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10)
            .register(registry);
    doubts =
        Counter.build(
                "weir_file_cache_doubts",
                "Queries that could not read what they had of data files, and were run again.")
            .register(registry);
  }

  void doubted() {
    doubts.inc();
  }

  void taken(int found, int missing) {
    hits.inc(found);
    misses.inc(missing);
  }

  void fetched(long bytes) {
    bytesFetched.inc(bytes);
  }

  void cameFromNeighbour(long bytes) {
    neighbourBytes.inc(bytes);
  }

  void evicted(int columns) {
    evictions.inc(columns);
  }

  void hedged() {
    hedges.inc();
  }

  void answered(long nanos) {
    fetchSeconds.observe(nanos / NANOS_PER_SECOND);
  }

  void watch(LongSupplier bytesKept) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_file_cache_bytes",
                "Bytes of data files on this machine or on their way.",
                bytesKept.getAsLong()));
      }
    }.register(registry);
  }
}
