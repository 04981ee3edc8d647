package dev.weir.operator.warehouse.desired;

import dev.weir.crds.condition.Reason;
import dev.weir.crds.warehouse.ComponentAutoscaling;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.diagnosis.Finding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the HorizontalPodAutoscalers of the gateway and web components and hands over to them. */
public final class ComponentAutoscalers {
  /** A second field manager, which holds the replica count until the autoscaler first sets it. */
  private static final PatchContext HANDOVER =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Labels.OPERATOR + "-handover")
          .withForce(true)
          .build();

  /** How long the load must stay high. A starting JVM's CPU usage must not add further pods. */
  private static final int SCALE_UP_WINDOW_SECONDS = 60;

  /** The interval between two removals, so that the clients of only one pod reconnect at a time. */
  private static final int SCALE_DOWN_PERIOD_SECONDS = 60;

  private ComponentAutoscalers() {}

  private record Target(String component, String name, ComponentAutoscaling autoscaling) {}

  private static List<Target> targets(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    List<Target> targets = new ArrayList<>();
    ComponentAutoscaling gateway = warehouse.getSpec().gateway().autoscaling();
    if (gateway != null) {
      targets.add(new Target(WarehouseNames.GATEWAY, names.gateway(), gateway));
    }
    ComponentAutoscaling web = warehouse.getSpec().web().autoscaling();
    if (web != null) {
      targets.add(new Target(WarehouseNames.WEB, names.web(), web));
    }
    return targets;
  }

  /**
   * Adds the autoscalers and disruption budgets of the autoscaled components to the desired
   * objects, and removes the replica count from their Deployments.
   */
  static void addTo(List<HasMetadata> desired, WarehouseModel model) {
    for (Target target : targets(model.warehouse())) {
      for (HasMetadata object : desired) {
        if (object instanceof Deployment deployment
            && deployment.getMetadata().getName().equals(target.name())) {
          deployment.getSpec().setReplicas(null);
        }
      }
      if (target.autoscaling().max() > 1) {
        desired.add(
            DisruptionBudgets.oneAtATime(
                model.metadata(target.component(), target.name()),
                model.labels().selector(target.component())));
      }
      desired.add(autoscaler(model, target));
    }
  }

  /** Measures only the main container, so that sidecars need no CPU request. */
  private static HasMetadata autoscaler(WarehouseModel model, Target target) {
    return new HorizontalPodAutoscalerBuilder()
        .withMetadata(model.metadata(target.component(), target.name()))
        .withNewSpec()
        .withNewScaleTargetRef("apps/v1", "Deployment", target.name())
        .withMinReplicas(target.autoscaling().min())
        .withMaxReplicas(target.autoscaling().max())
        .addNewMetric()
        .withType("ContainerResource")
        .withNewContainerResource()
        .withContainer(target.component())
        .withName("cpu")
        .withNewTarget()
        .withType("Utilization")
        .withAverageUtilization(target.autoscaling().targetCpuUtilization())
        .endTarget()
        .endContainerResource()
        .endMetric()
        .withNewBehavior()
        .withNewScaleUp()
        .withStabilizationWindowSeconds(SCALE_UP_WINDOW_SECONDS)
        .endScaleUp()
        .withNewScaleDown()
        .addNewPolicy(SCALE_DOWN_PERIOD_SECONDS, "Pods", 1)
        .endScaleDown()
        .endBehavior()
        .endSpec()
        .build();
  }

  /**
   * Prepares existing Deployments for their autoscalers. Call this before applying the desired
   * objects: the API server resets a replica count that loses its last field manager to 1. Also
   * restarts a Deployment that has no replicas, which an autoscaler never does.
   */
  public static void handOver(
      KubernetesClient client, Warehouse warehouse, ObservedObjects observed) {
    for (Target target : targets(warehouse)) {
      Deployment live = observed.find(Deployment.class, target.name()).orElse(null);
      if (live == null) {
        continue;
      }
      int replicas = live.getSpec().getReplicas();
      if (replicas == 0 || observed.find(HorizontalPodAutoscaler.class, target.name()).isEmpty()) {
        Deployment count =
            new DeploymentBuilder()
                .withNewMetadata()
                .withName(target.name())
                .withNamespace(warehouse.namespaceOrDefault())
                .endMetadata()
                .withNewSpec()
                .withReplicas(Math.max(replicas, target.autoscaling().min()))
                .endSpec()
                .build();
        var unused = client.resource(count).patch(HANDOVER, count);
      }
    }
  }

  /** Returns a finding for each autoscaler that gets no CPU metrics. Performs no I/O. */
  public static List<Finding> findInactive(Warehouse warehouse, ObservedObjects objects) {
    return targets(warehouse).stream()
        .filter(
            target ->
                objects
                    .find(HorizontalPodAutoscaler.class, target.name())
                    .filter(ComponentAutoscalers::lacksMetrics)
                    .isPresent())
        .map(
            target ->
                new Finding(
                    Reason.METRICS_UNAVAILABLE,
                    ("spec.%s.autoscaling: the autoscaler gets no CPU metrics; if this persists,"
                            + " install metrics-server and run: kubectl -n %s describe hpa %s")
                        .formatted(
                            target.component(), warehouse.namespaceOrDefault(), target.name())))
        .toList();
  }

  private static boolean lacksMetrics(HorizontalPodAutoscaler autoscaler) {
    return Stream.ofNullable(autoscaler.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .anyMatch(
            condition ->
                "ScalingActive".equals(condition.getType())
                    && "FailedGetContainerResourceMetric".equals(condition.getReason()));
  }
}
