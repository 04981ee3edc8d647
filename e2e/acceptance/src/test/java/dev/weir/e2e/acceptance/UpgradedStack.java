package dev.weir.e2e.acceptance;

import dev.weir.crds.stream.Stream;
import dev.weir.e2e.stack.TestImages;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A Warehouse with external services that an earlier release installs and this build upgrades. It
 * replaces the shared cluster's operator until {@link #delete()}.
 */
final class UpgradedStack {
  static final String NAMESPACE = "upgraded";

  private final OperatedCluster operated;
  private final KubernetesClient client;
  private final Stack stack;

  UpgradedStack(OperatedCluster operated) {
    this.operated = operated;
    this.client = operated.client();
    this.stack = new Stack(operated, NAMESPACE);
  }

  Stack stack() {
    return stack;
  }

  /** Installs the release, waits for its Warehouse, and returns the Warehouse's services. */
  ExternalServices install(EarlierRelease release) {
    Installation.remove(operated.cluster(), operated.binaries(), client);
    release.install(operated.cluster());
    ExternalServices services = new ExternalServices(client, NAMESPACE + "-services");
    Installation.namespace(client, NAMESPACE);
    services.createSecretsIn(NAMESPACE);
    Installation.apply(
        client,
        "upgraded.yaml",
        NAMESPACE,
        Map.of(
            "S3_URL",
            services.s3(),
            "POSTGRES_URL",
            services.postgres("weir"),
            "REDIS_URL",
            services.redis()));
    awaitImage(release.tag());
    return services;
  }

  /** Waits until every pod runs this build. */
  void awaitUpgrade() {
    double begun = operated.seconds();
    awaitImage(TestImages.SERVER);
    operated.printDuration("replacing the pods", begun);
  }

  /** Deletes the Warehouse and its services, and leaves this build's operator installed. */
  void delete() {
    installThisBuild();
    deleteWarehouse(NAMESPACE);
    Installation.deleteNamespace(client, NAMESPACE + "-services");
  }

  /** Deletes a namespace, after its Streams, which need a gateway to drop their slots. */
  void deleteWarehouse(String namespace) {
    client.resources(Stream.class).inNamespace(namespace).withTimeout(1, TimeUnit.MINUTES).delete();
    Installation.deleteNamespace(client, namespace);
  }

  /** Upgrades the chart with Helm, and waits for the operator. */
  void installThisBuild() {
    Installation.install(operated.cluster(), operated.binaries(), client, operated.npm().address());
  }

  /** Waits until every pod is ready and runs the image whose reference ends with {@code suffix}. */
  private void awaitImage(String suffix) {
    // The timeout of a wait is that of one pod, so this follows the order of the upgrade.
    for (int replaced = 1; replaced <= 3; replaced++) {
      int count = replaced;
      stack.await(pods -> pods.stream().filter(pod -> runs(pod, suffix)).count() >= count, "meta");
    }
    for (String component : List.of("compute", "gateway", "worker", "web")) {
      stack.await(pods -> pods.stream().anyMatch(pod -> runs(pod, suffix)), component);
    }
    for (String component : List.of("worker", "web", "gateway", "compute")) {
      stack.await(pods -> pods.size() == 1 && runs(pods.getFirst(), suffix), component);
    }
    stack.awaitReady();
  }

  private static boolean runs(Pod pod, String imageSuffix) {
    return Readiness.isPodReady(pod)
        && pod.getSpec().getContainers().getFirst().getImage().endsWith(imageSuffix);
  }
}
