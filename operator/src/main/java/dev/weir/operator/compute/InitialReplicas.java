package dev.weir.operator.compute;

import dev.weir.crds.cluster.ComputeCluster;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Sets the initial replica count of a cluster that specifies neither replicas nor autoscaling. It
 * is written once, through the scale subresource, because a HorizontalPodAutoscaler reads a missing
 * count as 0 and does not scale a target that is at 0.
 */
final class InitialReplicas {
  private InitialReplicas() {}

  /**
   * Writes the replica count, unless the cluster was modified concurrently.
   *
   * @param nodes the current node count; at least 1 is written
   * @throws io.fabric8.kubernetes.client.KubernetesClientException 409 if the cluster was modified
   */
  static void write(KubernetesClient client, ComputeCluster cluster, int nodes) {
    var unused =
        client
            .resources(ComputeCluster.class)
            .inNamespace(cluster.getMetadata().getNamespace())
            .withName(cluster.getMetadata().getName())
            .scale(
                new ScaleBuilder()
                    .withNewMetadata()
                    .withName(cluster.getMetadata().getName())
                    .withNamespace(cluster.getMetadata().getNamespace())
                    .withResourceVersion(cluster.getMetadata().getResourceVersion())
                    .endMetadata()
                    .withNewSpec(Math.max(1, nodes))
                    .build());
  }
}
