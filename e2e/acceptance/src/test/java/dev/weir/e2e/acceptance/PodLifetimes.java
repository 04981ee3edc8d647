package dev.weir.e2e.acceptance;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records the lifetimes of a namespace's pods from a watch, independently of the operator. */
final class PodLifetimes implements AutoCloseable {
  private final Map<String, Lifetime> byUid = new ConcurrentHashMap<>();
  private final SharedIndexInformer<Pod> informer;

  private record Lifetime(List<String> labels, long startMillis, long endMillis) {}

  PodLifetimes(KubernetesClient client, String namespace) {
    informer =
        client
            .pods()
            .inNamespace(namespace)
            .inform(
                new ResourceEventHandler<>() {
                  @Override
                  public void onAdd(Pod pod) {
                    observe(pod, false);
                  }

                  @Override
                  public void onUpdate(Pod before, Pod pod) {
                    observe(pod, false);
                  }

                  @Override
                  public void onDelete(Pod pod, boolean finalStateUnknown) {
                    observe(pod, true);
                  }
                });
  }

  private void observe(Pod pod, boolean deleted) {
    if (pod.getStatus().getStartTime() == null) {
      return;
    }
    boolean ended = deleted || List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase());
    byUid.merge(
        pod.getMetadata().getUid(),
        new Lifetime(
            pod.getMetadata().getLabels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList(),
            Instant.parse(pod.getStatus().getStartTime()).toEpochMilli(),
            ended ? System.currentTimeMillis() : Long.MAX_VALUE),
        (known, next) -> known.endMillis() < next.endMillis() ? known : next);
  }

  /** Returns the seconds that the pods of an equality-based selector have run until an instant. */
  double sumSeconds(String selector, Instant until) {
    return byUid.values().stream()
        .filter(pod -> pod.labels().containsAll(List.of(selector.split(","))))
        .mapToDouble(
            pod ->
                Math.max(0, Math.min(pod.endMillis(), until.toEpochMilli()) - pod.startMillis())
                    / 1e3)
        .sum();
  }

  @Override
  public void close() {
    informer.close();
  }
}
