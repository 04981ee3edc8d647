package dev.weir.e2e.cluster.local;

import dev.weir.e2e.cluster.process.ProcessRecord;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A snapshot of the state of a cluster's components.
 *
 * @param parts the state of each process by name, and of each node as the API server reports it
 * @param isWell whether every process is running and every node is ready
 */
public record ClusterStatus(Map<String, String> parts, boolean isWell) {

  /** Collects the current status of a cluster. */
  public static ClusterStatus of(LocalCluster cluster) {
    Map<String, String> parts = new LinkedHashMap<>();
    boolean well = !cluster.processes().isEmpty();
    for (ProcessRecord process : cluster.processes()) {
      boolean running = process.isRunning();
      well &= running;
      parts.put(process.name(), running ? "running, process " + process.pid() : "not running");
    }
    if (!Files.exists(cluster.kubeconfig())) {
      parts.put("API server", "was never started");
      return new ClusterStatus(parts, false);
    }
    try (KubernetesClient client = ClusterClients.impatient(cluster.layout())) {
      for (String name : cluster.nodes()) {
        Node node = client.nodes().withName(name).get();
        boolean ready = node != null && client.resource(node).isReady();
        // The API server takes several seconds to detect a power failure.
        well &= ready && parts.containsKey(name);
        parts.putIfAbsent(name, "no power");
        parts.computeIfPresent(name, (key, state) -> state + (ready ? ", Ready" : ", not ready"));
      }
    } catch (KubernetesClientException e) {
      well = false;
      parts.put("API server", "unreachable: " + e.getMessage());
    }
    return new ClusterStatus(parts, well);
  }
}
