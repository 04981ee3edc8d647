package dev.weir.contracts.task;

import dev.weir.contracts.error.WeirException;
import io.grpc.StatusRuntimeException;
import io.prometheus.client.Collector;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the outcomes of one {@link PeriodicTask} to the log and to the default Prometheus
 * registry, which the metrics endpoint of every component serves.
 */
final class TaskHealth {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  /** Failures of dependencies, which are logged without a stack trace. */
  private static final List<Class<?>> EXPECTED =
      List.of(
          WeirException.class, StatusRuntimeException.class, IOException.class, SQLException.class);

  private static final Set<TaskHealth> ACTIVE = ConcurrentHashMap.newKeySet();
  private static final Map<String, Long> NEXT_LOG_NANOS = new ConcurrentHashMap<>();
  private static final Counter FAILURES =
      Counter.build("weir_task_failures_total", "Runs of a background task that failed.")
          .labelNames("task")
          .register();

  static {
    new LastSuccess().register();
  }

  private final String name;
  private final String logName;
  private final Counter.Child failures;
  private volatile long successMillis;
  private boolean failureLogged;

  TaskHealth(String name, @Nullable Object subject) {
    this.name = name;
    this.logName = subject == null ? name : name + "/" + subject;
    this.failures = FAILURES.labels(name);
  }

  void started() {
    successMillis = System.currentTimeMillis();
    ACTIVE.add(this);
  }

  void stopped() {
    ACTIVE.remove(this);
  }

  synchronized void succeeded() {
    successMillis = System.currentTimeMillis();
    if (failureLogged) {
      failureLogged = false;
      LOG.info("background task recovered: task={}", logName);
    }
  }

  /** The log interval applies per name, so that many or short-lived tasks cannot flood the log. */
  synchronized void failed(Throwable failure) {
    failures.inc();
    long now = System.nanoTime();
    long due = NEXT_LOG_NANOS.computeIfAbsent(name, unused -> now);
    if (now - due >= 0 && NEXT_LOG_NANOS.replace(name, due, now + LOG_INTERVAL.toNanos())) {
      failureLogged = true;
      boolean expected = EXPECTED.stream().anyMatch(type -> type.isInstance(failure));
      LOG.atWarn()
          .setCause(expected ? null : failure)
          .log(
              "background task failed, will retry: task={} reason={}", logName, failure.toString());
    }
  }

  /** Exports the oldest time per name, so that a healthy task does not hide a stuck task. */
  private static final class LastSuccess extends Collector {
    @Override
    public List<MetricFamilySamples> collect() {
      GaugeMetricFamily gauge =
          new GaugeMetricFamily(
              "weir_task_last_success_timestamp_seconds",
              "Time at which a background task last succeeded; initially its start time.",
              List.of("task"));
      ACTIVE.stream()
          .collect(Collectors.toMap(task -> task.name, task -> task.successMillis, Math::min))
          .forEach((task, millis) -> gauge.addMetric(List.of(task), millis / 1000.0));
      return List.of(gauge);
    }
  }
}
