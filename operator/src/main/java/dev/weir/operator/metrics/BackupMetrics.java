package dev.weir.operator.metrics;

import dev.weir.apply.backup.BackupGauge;
import dev.weir.crds.backup.Backup;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports the gauges of all Backups. Each scrape reads the informer cache, so the series of a
 * deleted Backup disappear. Thread-safe.
 */
public final class BackupMetrics extends Collector {
  private volatile Supplier<Stream<Backup>> backups = Stream::empty;

  BackupMetrics() {}

  /** Reads the Backups from {@code cache} in all later scrapes. Its informer must be started. */
  public void track(Supplier<Stream<Backup>> cache) {
    backups = cache;
  }

  @Override
  public List<MetricFamilySamples> collect() {
    List<Backup> all = backups.get().toList();
    List<MetricFamilySamples> families = new ArrayList<>();
    for (BackupGauge gauge : BackupGauge.values()) {
      GaugeMetricFamily family =
          new GaugeMetricFamily(gauge.metric(), gauge.help(), BackupGauge.LABELS);
      gauge.collect(all, family::addMetric);
      families.add(family);
    }
    return families;
  }
}
