package dev.weir.operator.scaling;

import dev.weir.crds.cluster.Standby;
import dev.weir.crds.condition.Reason;
import dev.weir.operator.diagnosis.StableText;
import dev.weir.operator.scaling.StandbyState.Problem;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.Optional;

/**
 * The CPU and memory requests of a pod's main container, and the rules of Kubernetes for changing
 * them in place. Has no side effects.
 */
record PodRequests(Quantity cpu, Quantity memory) {
  private static final Quantity ZERO = new Quantity("0");

  /** Returns the requests in a pod's spec. */
  static PodRequests of(Pod pod) {
    return of(main(pod).getResources());
  }

  private static PodRequests of(ResourceRequirements resources) {
    Map<String, Quantity> requests = resources.getRequests();
    return new PodRequests(
        requests.getOrDefault("cpu", ZERO), requests.getOrDefault("memory", ZERO));
  }

  static Container main(Pod pod) {
    return pod.getSpec().getContainers().getFirst();
  }

  /** Returns the requests in standby, which are never higher than these. */
  PodRequests in(Standby standby) {
    return new PodRequests(
        min(cpu, new Quantity(standby.cpu())), min(memory, new Quantity(standby.memory())));
  }

  private static Quantity min(Quantity one, Quantity other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  /** Compares the amounts, because the API server rewrites them in its canonical format. */
  boolean matches(PodRequests other) {
    return cpu.compareTo(other.cpu) == 0 && memory.compareTo(other.memory) == 0;
  }

  /** Finds a reason not to lower a pod's requests. */
  static Optional<Problem> findObstacle(Pod pod) {
    if ("Guaranteed".equals(pod.getStatus().getQosClass())) {
      // Lowering the limits too would retain the class, but throttle or kill the first query.
      return Optional.of(
          unavailable(
              "a resize cannot change the pod's QoS class Guaranteed; remove or raise"
                  + " spec.node.resources.limits.cpu"));
    }
    if (main(pod).getResizePolicy().stream()
        .anyMatch(policy -> "RestartContainer".equals(policy.getRestartPolicy()))) {
      return Optional.of(
          unavailable("a resize would restart the node; remove resizePolicy from the podTemplate"));
    }
    return Optional.empty();
  }

  /** Finds out why the kubelet has not applied the requests in a pod's spec. Empty if it has. */
  static Optional<Problem> findDelay(Pod pod) {
    for (PodCondition condition : pod.getStatus().getConditions()) {
      boolean pending = condition.getType().equals("PodResizePending");
      boolean failing =
          condition.getType().equals("PodResizeInProgress")
              && "Error".equals(condition.getReason());
      if ((pending || failing) && condition.getStatus().equals("True")) {
        // The message of a deferred resize has the node's current usage, which keeps changing.
        return Optional.of(
            "Deferred".equals(condition.getReason())
                ? new Problem(
                    Reason.RESIZE_PENDING,
                    "the Kubernetes node has no room for them; wait, or delete the pod to move it",
                    false)
                : unavailable(
                    "the kubelet reports %s: %s; delete the pod to replace it"
                        .formatted(condition.getReason(), StableText.of(condition.getMessage()))));
      }
    }
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> status.getName().equals(main(pod).getName()))
        .map(ContainerStatus::getResources)
        .filter(actual -> actual != null && !of(actual).matches(of(pod)))
        .findAny()
        .map(actual -> new Problem(Reason.RESIZE_PENDING, "the kubelet is applying them", true));
  }

  static Problem unavailable(String message) {
    return new Problem(Reason.RESIZE_UNAVAILABLE, message, false);
  }
}
