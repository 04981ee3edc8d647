package dev.weir.database.activity;

import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Exports metrics for the write buffers of the audit log and the query history. */
public final class ActivityMetrics extends Collector {
  private final Map<String, BatchWriter<?>> writers;

  public ActivityMetrics(AuditLog audit, QueryHistory history) {
    this.writers = new TreeMap<>(Map.of("audit", audit.writer(), "history", history.writer()));
  }

  @Override
  public List<MetricFamilySamples> collect() {
    GaugeMetricFamily pending =
        new GaugeMetricFamily(
            "weir_activity_pending",
            "Audit log and query history entries that are waiting to be written to the "
                + "metadata DB.",
            List.of("log"));
    CounterMetricFamily dropped =
        new CounterMetricFamily(
            "weir_activity_dropped",
            "Audit log and query history entries that could not be stored.",
            List.of("log"));
    writers.forEach(
        (log, writer) -> {
          pending.addMetric(List.of(log), writer.pending());
          dropped.addMetric(List.of(log), (double) writer.dropped());
        });
    return List.of(pending, dropped);
  }
}
