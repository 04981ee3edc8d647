package dev.weir.engine.acceleration.hot;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Prometheus metrics of the hot tier. Thread-safe. */
public final class HotTierMetrics {
  private final CollectorRegistry registry;
  private final Counter hits;
  private final Counter misses;
  private final Counter fills;
  private final Counter refreshes;
  private final Counter fillSeconds;

  /**
   * @param registry the registry to register with; it can hold the metrics of only one hot tier
   */
  public HotTierMetrics(CollectorRegistry registry) {
    this.registry = registry;
    hits = counter("weir_hot_hits", "Table scans served from the hot tier.");
    misses =
        counter("weir_hot_misses", "Table scans that read data files instead of the hot tier.");
    fills = counter("weir_hot_fills", "Loads of table columns into the hot tier.");
    refreshes =
        counter(
            "weir_hot_refreshes",
            "Loads into the hot tier that copied only the changes between two snapshots.");
    fillSeconds = counter("weir_hot_fill_seconds", "Time spent loading columns into the hot tier.");
  }

  private Counter counter(String name, String help) {
    return Counter.build(name, help).register(registry);
  }

  void hit() {
    hits.inc();
  }

  void missed() {
    misses.inc();
  }

  void filled(double seconds, boolean refresh) {
    fills.inc();
    refreshes.inc(refresh ? 1 : 0);
    fillSeconds.inc(seconds);
  }

  void watch(LongSupplier bytes, IntSupplier tables) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_hot_bytes", "Bytes of column data in the hot tier.", bytes.getAsLong()),
            new GaugeMetricFamily(
                "weir_hot_tables", "Tables with columns in the hot tier.", tables.getAsInt()));
      }
    }.register(registry);
  }
}
