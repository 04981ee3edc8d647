package dev.weir.operator.warehouse;

import static dev.weir.operator.component.WarehouseNames.COMPUTE;
import static dev.weir.operator.component.WarehouseNames.GATEWAY;
import static dev.weir.operator.component.WarehouseNames.META;
import static dev.weir.operator.component.WarehouseNames.WEB;
import static dev.weir.operator.component.WarehouseNames.WORKER;

import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the image upgrade of a Warehouse and its native ComputeClusters. Gateways and compute
 * nodes accept work only from their own version, so new pods start before their callers, and old
 * pods stop after theirs. Meta serves both versions, and is replaced first.
 *
 * @param image the new image
 * @param workloads the live workloads of the Warehouse and its clusters
 * @param draining the components that have a terminating pod, which still finishes its requests
 */
public record UpgradeOrder(String image, List<HasMetadata> workloads, Set<String> draining) {
  private static final Set<String> ORDERED = Set.of(COMPUTE, GATEWAY, WORKER, WEB);

  /**
   * Finds the reason why a desired workload cannot simply be rolled out. Reads from the API server
   * only while the workload is being upgraded.
   *
   * @param observed contains the live workload, if it exists
   * @param resizing whether the workload is about to lose pods
   */
  public static Optional<UpgradeHold> findHold(
      KubernetesClient client, HasMetadata desired, ObservedObjects observed, boolean resizing) {
    if (!UpgradeHold.isWorkload(desired) || !ORDERED.contains(componentOf(desired))) {
      return Optional.empty();
    }
    String image = UpgradeHold.imageOf(desired);
    return observed
        .findMatching(desired)
        .filter(live -> UpgradeHold.overlaps(live) || !UpgradeHold.imageOf(live).equals(image))
        .flatMap(live -> load(client, image, live).findHold(live, resizing));
  }

  private static UpgradeOrder load(KubernetesClient client, String image, HasMetadata live) {
    String namespace = live.getMetadata().getNamespace();
    Map<String, String> labels =
        Map.of(
            Labels.MANAGED_BY,
            Labels.OPERATOR,
            Labels.WAREHOUSE,
            live.getMetadata().getLabels().get(Labels.WAREHOUSE));
    List<HasMetadata> workloads = new ArrayList<>();
    workloads.addAll(
        client.apps().statefulSets().inNamespace(namespace).withLabels(labels).list().getItems());
    workloads.addAll(
        client.apps().deployments().inNamespace(namespace).withLabels(labels).list().getItems());
    // The pods are listed last, because a Deployment stops counting a pod when it terminates.
    Set<String> draining =
        client.pods().inNamespace(namespace).withLabels(labels).list().getItems().stream()
            .filter(UpgradeOrder::isDraining)
            .map(UpgradeOrder::componentOf)
            .collect(Collectors.toSet());
    return new UpgradeOrder(image, workloads, draining);
  }

  /** The deletion timestamp ends the grace period. A pod on a lost node outlasts it. */
  private static boolean isDraining(Pod pod) {
    String deletion = pod.getMetadata().getDeletionTimestamp();
    return deletion != null && Instant.parse(deletion).isAfter(Instant.now());
  }

  Optional<UpgradeHold> findHold(HasMetadata live, boolean resizing) {
    String component = componentOf(live);
    if (!hasImage(live)) {
      Optional<String> awaited = findAwaited(component);
      if (awaited.isPresent()) {
        return awaited.map(other -> new UpgradeHold(false, other));
      }
    }
    // A workload without pods would start only new ones.
    boolean overlap =
        hasImage(live)
            || component.equals(GATEWAY)
            || (Rollout.ofWorkload(live).ready() > 0 && !resizing);
    return callersOf(component)
        .filter(caller -> !isReplaced(caller))
        .findFirst()
        .map(caller -> new UpgradeHold(overlap, caller));
  }

  /** Finds what must be ready before the first new pod of a component starts. */
  private Optional<String> findAwaited(String component) {
    if (find(META, meta -> !hasImage(meta) || !Rollout.ofWorkload(meta).complete()).isPresent()) {
      return Optional.of(META);
    }
    Optional<String> gateway = find(GATEWAY, each -> !hasReadyNewPod(each)).map(_ -> GATEWAY);
    return switch (component) {
      case GATEWAY ->
          find(COMPUTE, this::lacksNewNode).map(nodes -> "ComputeCluster " + Labels.ownerOf(nodes));
      case WORKER -> gateway;
      // An old worker could misread the job of a new web server.
      case WEB -> gateway.or(() -> isReplaced(WORKER) ? Optional.empty() : Optional.of(WORKER));
      default -> Optional.empty();
    };
  }

  private static Stream<String> callersOf(String component) {
    return switch (component) {
      case COMPUTE -> Stream.of(GATEWAY);
      case GATEWAY -> Stream.of(WORKER, WEB);
      default -> Stream.empty();
    };
  }

  private boolean lacksNewNode(HasMetadata nodes) {
    return Rollout.ofWorkload(nodes).ready() > 0 && !hasReadyNewPod(nodes);
  }

  private boolean hasReadyNewPod(HasMetadata workload) {
    Rollout rollout = Rollout.ofWorkload(workload);
    if (!hasImage(workload) || rollout.ready() == 0) {
      return false;
    }
    if (!(workload instanceof Deployment deployment)) {
      return rollout.updated() || rollout.ready() > rollout.desired();
    }
    // During an overlap, only the new pod is ready without being available.
    DeploymentStatus status = deployment.getStatus();
    return rollout.updated()
        || (workload.getMetadata().getGeneration().equals(status.getObservedGeneration())
            && rollout.ready() > Objects.requireNonNullElse(status.getAvailableReplicas(), 0));
  }

  private boolean isReplaced(String component) {
    return !draining.contains(component) && find(component, this::mayRunOldPods).isEmpty();
  }

  private boolean mayRunOldPods(HasMetadata workload) {
    Rollout rollout = Rollout.ofWorkload(workload);
    return rollout.desired() + rollout.existing() > 0 && !(hasImage(workload) && rollout.updated());
  }

  private boolean hasImage(HasMetadata workload) {
    return UpgradeHold.imageOf(workload).equals(image);
  }

  private Optional<HasMetadata> find(String component, Predicate<HasMetadata> condition) {
    return workloads.stream()
        .filter(workload -> componentOf(workload).equals(component))
        .filter(condition)
        .findFirst();
  }

  static String componentOf(HasMetadata object) {
    return object.getMetadata().getLabels().getOrDefault(Labels.COMPONENT, "");
  }
}
