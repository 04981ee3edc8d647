package dev.weir.operator.metrics;

import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports one series for each Report or Notebook whose last run failed. It reads the informers'
 * caches at each scrape, so that a series ends with its resource. Thread-safe.
 */
public final class FailedRuns extends Collector {
  private final Map<String, Supplier<Stream<? extends WeirResource<?, ?>>>> kinds =
      new ConcurrentHashMap<>();

  FailedRuns() {}

  /** Exports the resources of a kind from now on. Their cache must be started. */
  public void track(String kind, Supplier<Stream<? extends WeirResource<?, ?>>> resources) {
    kinds.put(kind, resources);
  }

  @Override
  public List<MetricFamilySamples> collect() {
    // Prometheus already uses the label "namespace" for the operator's own namespace.
    GaugeMetricFamily failed =
        new GaugeMetricFamily(
            "weir_operator_last_run_failed",
            "1 for each Report or Notebook whose last run failed.",
            List.of("kind", "resource_namespace", "name"));
    kinds.forEach(
        (kind, resources) ->
            resources
                .get()
                .filter(FailedRuns::isDegraded)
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

  private static boolean isDegraded(WeirResource<?, ?> resource) {
    return resource.getStatus() != null
        && Conditions.isTrue(resource.getStatus().conditions(), ConditionType.DEGRADED);
  }
}
