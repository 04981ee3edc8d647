package dev.weir.operator.metrics;

import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Reason;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports one Prometheus time series for each Report or Notebook whose last run failed. Each scrape
 * reads the informer caches, so the series of a deleted resource disappears. Thread-safe.
 */
public final class FailedRuns extends Collector {
  private final Map<String, Supplier<Stream<? extends WeirResource<?, ?>>>> kinds =
      new ConcurrentHashMap<>();

  FailedRuns() {}

  /**
   * Includes the resources of a kind in all later scrapes. The informer behind {@code resources}
   * must already be started.
   */
  public void track(String kind, Supplier<Stream<? extends WeirResource<?, ?>>> resources) {
    kinds.put(kind, resources);
  }

  @Override
  public List<MetricFamilySamples> collect() {
    // The label is named resource_namespace, because Prometheus uses "namespace" for the operator's
    // own namespace.
    GaugeMetricFamily failed =
        new GaugeMetricFamily(
            "weir_operator_last_run_failed",
            "1 for each Report or Notebook whose last run failed.",
            List.of("kind", "resource_namespace", "name"));
    kinds.forEach(
        (kind, resources) ->
            resources
                .get()
                .filter(FailedRuns::hasFailedRun)
                .forEach(
                    resource ->
                        failed.addMetric(
                            List.of(
                                kind,
                                resource.namespaceOrDefault(),
                                resource.getMetadata().getName()),
                            1)));
    return List.of(failed);
  }

  private static boolean hasFailedRun(WeirResource<?, ?> resource) {
    return resource.getStatus() != null
        && resource.getStatus().conditions().stream()
            .anyMatch(
                condition ->
                    condition.type().equals(ConditionType.DEGRADED.text())
                        && condition.reason().equals(Reason.RUN_FAILED.text()));
  }
}
