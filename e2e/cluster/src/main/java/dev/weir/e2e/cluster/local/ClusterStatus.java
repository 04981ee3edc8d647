package dev.weir.e2e.cluster.local;

import dev.weir.e2e.cluster.process.ClusterProcess;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A snapshot of the state of a cluster's components.
 *
 * @param components the state of each process by name, and of each node as the API server reports
 *     it
 * @param isHealthy whether every process is running and every node is ready
 */
public record ClusterStatus(Map<String, String> components, boolean isHealthy) {

  /** Collects the current status of a cluster. */
  public static ClusterStatus of(LocalCluster cluster) {
    Map<String, String> components = new LinkedHashMap<>();
    boolean healthy = !cluster.processes().isEmpty();
    for (ClusterProcess process : cluster.processes()) {
      boolean running = process.isRunning();
      healthy &= running;
      components.put(process.name(), running ? "running, process " + process.pid() : "not running");
    }
    if (!Files.exists(cluster.kubeconfig())) {
      components.put("API server", "was never started");
      return new ClusterStatus(components, false);
    }
    try (KubernetesClient client = ClusterClients.failFast(cluster.layout())) {
      for (String name : cluster.nodes()) {
        Node node = client.nodes().withName(name).get();
        boolean ready = node != null && client.resource(node).isReady();
        // A powered-off node has no entry in components. Check that too, because the API server
        // still reports the node as ready for several seconds.
        healthy &= ready && components.containsKey(name);
        components.putIfAbsent(name, "powered off");
        components.computeIfPresent(
            name, (key, state) -> state + (ready ? ", Ready" : ", not ready"));
      }
    } catch (KubernetesClientException e) {
      healthy = false;
      components.put("API server", "unreachable: " + e.getMessage());
    }
    return new ClusterStatus(components, healthy);
  }
}
