package dev.weir.server.resources;

import dev.weir.apply.backup.BackupGauge;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.kind.Kind;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;

/**
 * Exports the worst value of each gauge over all Backups. The series have no labels, because the
 * metrics endpoint requires no token and therefore exposes no names. Thread-safe.
 */
public final class StandaloneBackupMetrics extends Collector {
  private final ResourceStore store;

  public StandaloneBackupMetrics(ResourceStore store) {
    this.store = store;
  }

  @Override
  public List<MetricFamilySamples> collect() {
    List<Backup> backups =
        store.list().stream()
            .filter(stored -> stored.key().kind().equals(Kind.BACKUP.text()))
            .map(stored -> (Backup) StandaloneReconciler.typed(stored))
            .toList();
    List<MetricFamilySamples> families = new ArrayList<>();
    for (BackupGauge gauge : BackupGauge.values()) {
      gauge
          .worst(backups)
          .ifPresent(
              value -> families.add(new GaugeMetricFamily(gauge.metric(), gauge.help(), value)));
    }
    return families;
  }
}
