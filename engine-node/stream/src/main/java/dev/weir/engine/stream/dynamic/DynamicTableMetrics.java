package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Gauge;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The metrics of dynamic tables. Only the gateway that schedules refreshes has the gauges. */
final class DynamicTableMetrics {
  private final Counter refreshes;
  private final Gauge lag;
  private final Gauge targetLag;
  private final Gauge failing;

  /** The label of each definition that has gauges, by ID. Guarded by this. */
  private final Map<String, String> tables = new HashMap<>();

  DynamicTableMetrics(CollectorRegistry registry) {
    this.refreshes =
        Counter.build("weir_dynamic_table_refreshes_total", "Refreshes of dynamic tables.")
            .labelNames("result")
            .register(registry);
    this.lag =
        gauge("lag_seconds", "Age of the oldest change that a dynamic table lacks.", registry);
    this.targetLag = gauge("target_lag_seconds", "Target lag of a dynamic table.", registry);
    this.failing = gauge("failing", "1 if a dynamic table cannot be refreshed.", registry);
  }

  private static Gauge gauge(String suffix, String help, CollectorRegistry registry) {
    return Gauge.build("weir_dynamic_table_" + suffix, help).labelNames("table").register(registry);
  }

  void refreshed(DynamicTableStatus.RefreshMode mode) {
    refreshes.labels(mode.name().toLowerCase(Locale.ROOT)).inc();
  }

  void failed() {
    refreshes.labels("failed").inc();
  }

  /** Publishes a table's gauges. A suspended table has none, so that it raises no alert. */
  synchronized void observe(DynamicTableDefinition definition, DynamicTableStatus status) {
    String table = RefreshTask.tableOf(definition).toString();
    if (definition.schedule().suspended()
        || !tables.getOrDefault(definition.id(), table).equals(table)) {
      forget(definition.id());
    }
    if (definition.schedule().suspended()) {
      return;
    }
    tables.put(definition.id(), table);
    targetLag.labels(table).set(definition.schedule().targetLagMillis() / 1000.0);
    failing.labels(table).set(status.failure() == null ? 0 : 1);
    lag.setChild(
        new Gauge.Child() {
          @Override
          public double get() {
            return status.lagSeconds(System.currentTimeMillis());
          }
        },
        table);
  }

  synchronized void forgetAll() {
    List.copyOf(tables.keySet()).forEach(this::forget);
  }

  synchronized void forget(String id) {
    String table = tables.remove(id);
    // After CREATE OR REPLACE, the gauges may already belong to the new definition.
    if (table != null && !tables.containsValue(table)) {
      List.of(lag, targetLag, failing).forEach(gauge -> gauge.remove(table));
    }
  }
}
