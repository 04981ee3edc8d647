package dev.weir.e2e.cluster.local;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/** Creates clients for a test cluster's API server. */
final class ClusterClients {
  private static final int SHORT_MILLIS = 3_000;

  /**
   * The long request timeout. The API server can be slow, because the host runs a whole cluster and
   * builds at the same time.
   */
  private static final int LONG_MILLIS = 60_000;

  private ClusterClients() {}

  /** Creates an administrator client with a long request timeout. */
  static KubernetesClient administrator(ClusterLayout layout) {
    Config config = Config.fromKubeconfig(layout.kubeconfig().toFile());
    config.setRequestTimeout(LONG_MILLIS);
    return client(config);
  }

  /** Creates a client with short timeouts and no retries, for callers that poll. */
  static KubernetesClient failFast(ClusterLayout layout) {
    Config config = Config.fromKubeconfig(layout.kubeconfig().toFile());
    config.setRequestRetryBackoffLimit(0);
    config.setConnectionTimeout(SHORT_MILLIS);
    config.setRequestTimeout(SHORT_MILLIS);
    return client(config);
  }

  private static KubernetesClient client(Config config) {
    return new KubernetesClientBuilder().withConfig(config).build();
  }
}
