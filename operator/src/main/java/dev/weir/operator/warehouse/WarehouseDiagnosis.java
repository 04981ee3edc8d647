package dev.weir.operator.warehouse;

import dev.weir.crds.condition.Reason;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.diagnosis.SpecPaths;
import dev.weir.operator.diagnosis.WorkloadDiagnosis;
import dev.weir.operator.warehouse.desired.ComponentAutoscalers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The problems of a Warehouse whose objects were applied. Immutable.
 *
 * @param complete whether every workload is rolled out and ready
 * @param causes why pods are missing or not ready, dependencies first
 * @param warnings problems that impair a feature but stop no pod
 */
record WarehouseDiagnosis(boolean complete, List<Finding> causes, List<Finding> warnings) {

  private static final Duration WARNING_POLL = Duration.ofSeconds(10);

  /**
   * Examines the incomplete components and the references that the pods can start without.
   *
   * @param routeProblems the reasons why the HTTPRoute serves no requests
   */
  static WarehouseDiagnosis of(
      KubernetesClient client,
      Warehouse warehouse,
      ObservedObjects objects,
      List<String> routeProblems) {
    WorkloadDiagnosis diagnosis = new WorkloadDiagnosis(client);
    Map<String, HasMetadata> incomplete = WarehouseWorkloads.of(warehouse, objects);
    incomplete.values().removeIf(workload -> Rollout.ofWorkload(workload).complete());
    List<Finding> causes = new ArrayList<>();
    incomplete.forEach(
        (component, workload) ->
            diagnosis.diagnose(workload, paths(component)).ifPresent(causes::add));
    List<Finding> warnings = new ArrayList<>(OptionalSecrets.findMissing(client, warehouse));
    routeProblems.forEach(
        problem -> warnings.add(new Finding(Reason.REFERENCE_NOT_READY, problem)));
    warnings.addAll(ComponentAutoscalers.findInactive(warehouse, objects));
    return new WarehouseDiagnosis(incomplete.isEmpty(), List.copyOf(causes), List.copyOf(warnings));
  }

  /** Returns when to look again, because no watch reports these problems; empty if all is well. */
  Optional<Duration> poll() {
    if (!complete) {
      return Optional.of(WorkloadDiagnosis.POLL);
    }
    return warnings.isEmpty() ? Optional.empty() : Optional.of(WARNING_POLL);
  }

  private static SpecPaths paths(String component) {
    return switch (component) {
      case WarehouseNames.STORAGE -> managed(component, "minioImage");
      case WarehouseNames.DATABASE -> managed(component, "postgresImage");
      case WarehouseNames.REDIS -> managed(component, "redisImage");
      case WarehouseNames.SEARCH -> managed(component, "openSearchImage");
      case WarehouseNames.META ->
          new SpecPaths(component, "spec.meta.pod", "spec.meta", "spec.image");
      default -> new SpecPaths(component, "spec." + component + ".pod", null, "spec.image");
    };
  }

  private static SpecPaths managed(String component, String imageValue) {
    String field = "spec." + component + ".managed";
    return new SpecPaths(
        component, field + ".pod", field, "the operator's chart value managed." + imageValue);
  }
}
