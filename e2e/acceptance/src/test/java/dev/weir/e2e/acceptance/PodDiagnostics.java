package dev.weir.e2e.acceptance;

import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.TailPrettyLoggable;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects pod states and logs to diagnose why a resource does not become ready. */
final class PodDiagnostics {
  private static final int LINES = 30;

  private PodDiagnostics() {}

  static String of(KubernetesClient client, String namespace) {
    StringBuilder text = new StringBuilder("timed out waiting for readiness\n");
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .list()
        .getItems()
        .forEach(
            warehouse -> text.append(Serialization.asYaml(warehouse.getStatus())).append('\n'));
    client
        .v1()
        .events()
        .inAnyNamespace()
        .list()
        .getItems()
        .forEach(
            event -> {
              if (!"Normal".equals(event.getType())) {
                text.append(event.getInvolvedObject().getName())
                    .append(": ")
                    .append(event.getMessage())
                    .append('\n');
              }
            });
    client.pods().inAnyNamespace().list().getItems().stream()
        .filter(pod -> !pod.getMetadata().getNamespace().equals("kube-system"))
        .forEach(pod -> text.append(describe(client, pod)));
    return text.toString();
  }

  private static String describe(KubernetesClient client, Pod pod) {
    String containers =
        pod.getStatus().getContainerStatuses().stream()
            .map(PodDiagnostics::state)
            .collect(Collectors.joining("; "));
    boolean restarted =
        pod.getStatus().getContainerStatuses().stream()
            .anyMatch(status -> status.getRestartCount() > 0);
    return "== pod %s on %s: %s %s%n%s%s%n"
        .formatted(
            pod.getMetadata().getName(),
            pod.getSpec().getNodeName(),
            pod.getStatus().getPhase(),
            containers,
            restarted ? log(client.pods().resource(pod).terminated()) + "== restarted\n" : "",
            log(client.pods().resource(pod)));
  }

  private static String state(ContainerStatus status) {
    return "%s ready=%s restarts=%d %s"
        .formatted(
            status.getName(),
            status.getReady(),
            status.getRestartCount(),
            Stream.of(status.getState().getWaiting(), status.getLastState().getTerminated())
                .filter(Objects::nonNull)
                .map(Serialization::asJson)
                .collect(Collectors.joining(" ")));
  }

  private static String log(TailPrettyLoggable container) {
    try {
      return container.tailingLines(LINES).getLog();
    } catch (KubernetesClientException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }
}
