package dev.weir.operator.scaling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sets pod deletion costs, which select the pods that a Deployment removes on scale-down.
 * Thread-safe.
 */
public final class DeletionCosts {
  private static final String ANNOTATION = "controller.kubernetes.io/pod-deletion-cost";

  /** The cost of a pod that is removed first. Unannotated pods have cost 0. */
  private static final String LOWEST_COST = "-1000";

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final KubernetesClient client;

  /** Writes through {@code client}, which the caller closes. */
  public DeletionCosts(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Marks pods to be removed first.
   *
   * @param selector the label selector of the cluster's pods
   * @param addresses the IP addresses of the pods to remove
   */
  void markForRemoval(
      String namespace, Map<String, String> selector, Collection<String> addresses) {
    Set<String> toRemove = Set.copyOf(addresses);
    for (Pod pod : client.pods().inNamespace(namespace).withLabels(selector).list().getItems()) {
      if (pod.getStatus() != null && toRemove.contains(pod.getStatus().getPodIP())) {
        mark(pod);
      }
    }
  }

  /**
   * Marks one idle pod to be removed first.
   *
   * @param selector the label selector of the candidate pods
   * @param busy the names of the busy pods
   * @return false if all pods are busy
   */
  boolean markIdlePodForRemoval(String namespace, Map<String, String> selector, Set<String> busy) {
    Optional<Pod> free =
        client.pods().inNamespace(namespace).withLabels(selector).list().getItems().stream()
            .filter(pod -> !busy.contains(pod.getMetadata().getName()))
            .findFirst();
    free.ifPresent(this::mark);
    return free.isPresent();
  }

  private void mark(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    if (annotations == null || !LOWEST_COST.equals(annotations.get(ANNOTATION))) {
      var unused =
          client
              .pods()
              .inNamespace(pod.getMetadata().getNamespace())
              .withName(pod.getMetadata().getName())
              .patch(
                  MERGE,
                  "{\"metadata\":{\"annotations\":{\""
                      + ANNOTATION
                      + "\":\""
                      + LOWEST_COST
                      + "\"}}}");
    }
  }
}
