package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.acceleration.BuildQueue;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;

/** Prometheus metrics of rollups. Thread-safe. */
final class RollupMetrics {
  private final Counter hits;
  private final Counter misses;
  private final Counter builds;
  private final Counter refreshes;
  private final Counter discards;
  private final Counter seconds;

  RollupMetrics(CollectorRegistry registry, RollupStore store, BuildQueue queue) {
    hits = Counter.build("weir_rollup_hits", "Aggregates served from a rollup.").register(registry);
    misses =
        Counter.build(
                "weir_rollup_misses", "Aggregates that qualified for a rollup but read the table.")
            .register(registry);
    builds = Counter.build("weir_rollup_builds", "Completed builds of rollups.").register(registry);
    refreshes =
        Counter.build("weir_rollup_refreshes", "Small changes applied to rollups.")
            .register(registry);
    discards =
        Counter.build(
                "weir_rollup_discards",
                "Rollups that were too large, were damaged or failed to build.")
            .register(registry);
    seconds =
        Counter.build("weir_rollup_build_seconds", "Time spent building and refreshing rollups.")
            .register(registry);
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily("weir_rollup_bytes", "Bytes of rollup files.", store.bytes()),
            new GaugeMetricFamily(
                "weir_rollup_entries", "Rollups in the cache.", store.listBuilt().size()),
            new GaugeMetricFamily(
                "weir_rollup_pending",
                "Rollups with a waiting or running build or merge.",
                queue.size()));
      }
    }.register(registry);
  }

  void queried(int served, int missed) {
    hits.inc(served);
    misses.inc(missed);
  }

  void updated(boolean refresh) {
    (refresh ? refreshes : builds).inc();
  }

  void worked(long nanos) {
    seconds.inc(nanos / Collector.NANOSECONDS_PER_SECOND);
  }

  void discarded() {
    discards.inc();
  }
}
