package dev.weir.engine.stream.log;

import dev.weir.contracts.meta.v1.AppendLogResponse.Outcome;
import dev.weir.contracts.meta.v1.LogStatus;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;

/**
 * The Prometheus metrics of table logs. Every gateway reports the backlog of every active log, so
 * that a log without a working applier is reported too. Thread-safe.
 */
public final class LogMetrics {
  private static final double MILLIS_PER_SECOND = 1e3;

  private final Counter batches;
  private final Counter rows;
  private final Histogram commits;
  private final Map<String, Duration> intervals = new ConcurrentHashMap<>();
  private volatile List<LogStatus> logs = List.of();

  public LogMetrics(CollectorRegistry registry) {
    batches =
        Counter.build("weir_log_batches", "Number of streamed batches, by outcome.")
            .labelNames("outcome")
            .register(registry);
    rows =
        Counter.build("weir_log_rows", "Number of streamed rows that were acknowledged.")
            .register(registry);
    commits =
        Histogram.build("weir_log_apply_seconds", "Duration of the commits of streamed rows.")
            .buckets(.05, .1, .25, .5, 1, 2.5, 5, 10, 60)
            .register(registry);
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return gauges();
      }
    }.register(registry);
  }

  private List<Collector.MetricFamilySamples> gauges() {
    return List.of(
        gauge(
            "weir_log_backlog_bytes",
            "Bytes of acknowledged rows that are not applied yet.",
            log -> log.getAppended().getBytes() - log.getApplied().getBytes()),
        gauge(
            "weir_log_backlog_rows",
            "Number of acknowledged rows that are not applied yet.",
            log -> log.getAppended().getRows() - log.getApplied().getRows()),
        gauge(
            "weir_log_lag_seconds",
            "Age of the oldest acknowledged row that is not applied yet.",
            log -> log.getLagMillis() / MILLIS_PER_SECOND),
        gauge(
            "weir_log_commit_interval_seconds",
            "The table's commit interval on the gateway that applies its log, and 0 on the others.",
            log -> intervals.getOrDefault(log.getTable().getUuid(), Duration.ZERO).toSeconds()),
        gauge(
            "weir_log_failing",
            "1 if the last attempt to apply the table's backlog failed.",
            log -> log.hasError() ? 1 : 0));
  }

  private GaugeMetricFamily gauge(String name, String help, ToDoubleFunction<LogStatus> value) {
    GaugeMetricFamily family = new GaugeMetricFamily(name, help, List.of("table"));
    for (LogStatus log : logs) {
      family.addMetric(
          List.of(LogApplier.nameOf(log.getTable()).toString()), value.applyAsDouble(log));
    }
    return family;
  }

  void recordBatch(Outcome outcome, int rowCount) {
    batches.labels(outcome.name().toLowerCase(Locale.ROOT)).inc();
    if (outcome == Outcome.APPENDED) {
      rows.inc(rowCount);
    }
  }

  void recordCommit(Duration duration) {
    commits.observe(duration.toMillis() / MILLIS_PER_SECOND);
  }

  void setActiveLogs(Collection<LogStatus> active) {
    logs = List.copyOf(active);
  }

  void setInterval(String tableUuid, Duration interval) {
    intervals.put(tableUuid, interval);
  }

  void removeInterval(String tableUuid) {
    intervals.remove(tableUuid);
  }
}
