package dev.weir.operator.metrics;

import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports one Prometheus time series for each resource that is not {@code Ready} or is {@code
 * Degraded}. Each scrape reads the informer caches, so the series of a deleted resource disappears.
 * Thread-safe.
 */
public final class UnreadyResources extends Collector {
  private static final List<String> LABELS =
      List.of("kind", "resource_namespace", "name", "reason");

  private volatile Supplier<Stream<WeirResource<?, ?>>> resources = Stream::empty;

  UnreadyResources() {}

  /** Reads the resources from {@code caches} in all later scrapes. */
  public void track(Supplier<Stream<WeirResource<?, ?>>> caches) {
    resources = caches;
  }

  @Override
  public List<MetricFamilySamples> collect() {
    GaugeMetricFamily unready =
        new GaugeMetricFamily(
            "weir_operator_resource_not_ready",
            "1 for each resource that is not Ready. The reason is empty before its first reconcile.",
            LABELS);
    GaugeMetricFamily degraded =
        new GaugeMetricFamily(
            "weir_operator_resource_degraded", "1 for each resource that is Degraded.", LABELS);
    for (WeirResource<?, ?> resource : resources.get().toList()) {
      Optional<Condition> ready = find(resource, ConditionType.READY);
      if (ready.filter(UnreadyResources::isTrue).isEmpty()) {
        unready.addMetric(labels(resource, ready.map(Condition::reason).orElse("")), 1);
      }
      find(resource, ConditionType.DEGRADED)
          .filter(UnreadyResources::isTrue)
          .ifPresent(condition -> degraded.addMetric(labels(resource, condition.reason()), 1));
    }
    return List.of(unready, degraded);
  }

  private static boolean isTrue(Condition condition) {
    return condition.status().equals(Condition.TRUE);
  }

  private static List<String> labels(WeirResource<?, ?> resource, String reason) {
    return List.of(
        resource.getKind(),
        resource.namespaceOrDefault(),
        resource.getMetadata().getName(),
        reason);
  }

  private static Optional<Condition> find(WeirResource<?, ?> resource, ConditionType type) {
    return Stream.ofNullable(resource.getStatus())
        .flatMap(status -> status.conditions().stream())
        .filter(condition -> condition.type().equals(type.text()))
        .findFirst();
  }
}
