package dev.weir.e2e.cluster.local;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.e2e.cluster.process.ClusterProcess;
import dev.weir.e2e.cluster.process.Poller;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Waits for cluster components to become ready. Fails immediately, with the tail of the log, if a
 * component's process has exited.
 *
 * @param layout the cluster's paths and names
 * @param client a client that fails fast
 */
record ClusterReadiness(ClusterLayout layout, KubernetesClient client) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String DNS_TIMEOUT = "2s";
  private static final int LINES_SHOWN = 12;

  void awaitApiServer() {
    await("the API server", () -> "ok".equals(client.raw("/readyz")));
  }

  /** Waits for the default ServiceAccount, without which pods cannot be created. */
  void awaitServiceAccount() {
    await(
        "the default service account",
        () -> client.serviceAccounts().inNamespace("default").withName("default").get() != null);
  }

  /**
   * Waits until a node reports that it is ready.
   *
   * @param since earlier heartbeats are ignored, because they predate a power failure
   */
  void awaitNode(String name, Instant since) {
    await(
        name,
        () -> {
          Node node = client.nodes().withName(name).get();
          return node != null && client.resource(node).isReady() && hasReported(node, since);
        });
  }

  private static boolean hasReported(Node node, Instant since) {
    // Kubernetes timestamps have a resolution of one second.
    Instant second = since.truncatedTo(ChronoUnit.SECONDS);
    return node.getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .anyMatch(ready -> !Instant.parse(ready.getLastHeartbeatTime()).isBefore(second));
  }

  /**
   * Waits until every node can reach the DNS Service. The Service becomes reachable slightly later
   * than the CoreDNS Deployment reports ready.
   */
  void awaitDns(List<String> nodes) {
    await(
        "the cluster's DNS",
        () -> client.apps().deployments().inNamespace("kube-system").withName("coredns").isReady());
    nodes.forEach(node -> await("DNS on " + node, () -> reachesDns(node)));
  }

  /** Probes DNS with a timeout, because a restarted node may still route to a dead endpoint. */
  private boolean reachesDns(String node) {
    return ClusterNetwork.inside(layout.namespaceOf(node))
        .and("timeout", DNS_TIMEOUT)
        .and("bash", "-c", "exec 3<>/dev/tcp/%s/53".formatted(ClusterLayout.DNS_ADDRESS))
        .succeeds();
  }

  private void await(String description, BooleanSupplier condition) {
    try {
      Poller.until(
          description,
          TIMEOUT,
          () -> {
            layout.processes().list().forEach(this::checkAlive);
            return holds(condition);
          });
    } catch (WeirException e) {
      throw new WeirException(
          e.code(),
          e.getMessage(),
          "Logs are in %s and %s; ./weir cluster down --name %s deletes the cluster."
              .formatted(layout.logs(), layout.nodeFolder("NODE").resolve("log"), layout.name()),
          e);
    }
  }

  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (KubernetesClientException notYet) {
      return false;
    }
  }

  private void checkAlive(ClusterProcess process) {
    if (!process.isRunning()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          process.name() + " exited:\n  " + String.join("\n  ", lastLines(process)));
    }
  }

  private List<String> lastLines(ClusterProcess process) {
    Path log = layout.processes().log(process.name());
    try {
      List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
      return lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
    } catch (IOException e) {
      return List.of("(cannot read its log " + log + ": " + e.getMessage() + ")");
    }
  }
}
