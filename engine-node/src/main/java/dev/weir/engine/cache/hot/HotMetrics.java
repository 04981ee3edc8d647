package dev.weir.engine.cache.hot;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** What the hot tier tells Prometheus. Thread-safe. */
public final class HotMetrics {
  private final CollectorRegistry registry;
  private final Counter hits;
  private final Counter misses;
  private final Counter fills;
  private final Counter fillSeconds;

  /**
   * @param registry where they are shown; each can hold the metrics of one hot tier
   */
  public HotMetrics(CollectorRegistry registry) {
    this.registry = registry;
    hits = counter("weir_hot_hits", "Tables that a query read hot.");
    misses = counter("weir_hot_misses", "Tables of which a query read data files.");
    fills = counter("weir_hot_fills", "Tables of which columns were made hot.");
    fillSeconds = counter("weir_hot_fill_seconds", "How long it took to make columns hot.");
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

  void filled(double seconds) {
    fills.inc();
    fillSeconds.inc(seconds);
  }

  void watch(LongSupplier bytes, IntSupplier tables) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_hot_bytes", "Bytes of columns that are hot.", bytes.getAsLong()),
            new GaugeMetricFamily(
                "weir_hot_tables", "Tables with columns that are hot.", tables.getAsInt()));
      }
    }.register(registry);
  }
}
