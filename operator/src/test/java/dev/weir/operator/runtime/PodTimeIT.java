package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.ClusterUsage;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the pod time in a ComputeCluster's status against a real API server. */
class PodTimeIT {
  private static final String READING = "/api/v1/bill/clusters/default";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final String namespace = controlPlane.namespace("pod-time");

  /** Resolves every component to the test's web server. */
  private record OneServer(URI server) implements ComponentAddresses {
    @Override
    public HostPort managed(WarehouseNames names, String service, int port) {
      return pod(service);
    }

    @Override
    public HostPort pod(String address) {
      return new HostPort(server.getHost(), server.getPort());
    }

    @Override
    public HostPort metaService(WarehouseNames names, int ordinal) {
      return pod("meta");
    }

    @Override
    public HostPort metaLog(WarehouseNames names, int ordinal) {
      return pod("meta");
    }

    @Override
    public URI web(WarehouseNames names) {
      return server;
    }

    @Override
    public List<HostPort> gateways(WarehouseNames names) {
      return List.of();
    }
  }

  @Test
  void shouldContinueAfterARestartAndReportWhatTheWebServiceMissed() throws Exception {
    TestingResources.createWarehouse(client, "development", namespace);
    TestingResources.createCluster(client, "replicas", namespace);
    try (TestingWeb web = new TestingWeb()) {
      web.setDown(true);
      Instant start;
      try (RunningOperator running =
          new RunningOperator(controlPlane, namespace, new OneServer(web.address()))) {
        web.acceptAdminToken(client, namespace);
        Eventually.holds(() -> assertThat(listPods()).hasSize(2));
        start = Instant.now().minusSeconds(10).truncatedTo(ChronoUnit.SECONDS);
        startPod(start);
        setReplicas(3);
        assertThat(awaitPods(1).since()).isEqualTo(start.toString());
      }
      Instant second = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      startPod(second);
      web.setDown(false);

      try (RunningOperator running =
          new RunningOperator(controlPlane, namespace, new OneServer(web.address()))) {
        ClusterUsage usage = awaitPods(2);
        Instant time = Instant.parse(usage.time());
        assertThat(usage.podSeconds())
            .isEqualTo(
                Duration.between(start, time).plus(Duration.between(second, time)).toSeconds());
        assertThat(usage.coreSeconds()).isPositive();
        Eventually.holds(() -> assertThat(web.stored()).containsKey(READING));
        assertThat(web.stored().get(READING).at("/resource/podSeconds").asLong())
            .isEqualTo(usage.podSeconds());

        setReplicas(0);
        assertThat(awaitPods(0).podSeconds()).isGreaterThanOrEqualTo(usage.podSeconds());
      }
    }
  }

  private List<Pod> listPods() {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel(Labels.COMPONENT, "compute")
        .list()
        .getItems();
  }

  private void startPod(Instant time) {
    Pod pending =
        listPods().stream()
            .filter(pod -> pod.getStatus().getStartTime() == null)
            .findFirst()
            .orElseThrow();
    client
        .resource(pending)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"startTime\": \"" + time + "\"}}");
  }

  private void setReplicas(int replicas) {
    client
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName("default")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": " + replicas + "}}");
  }

  private ClusterUsage awaitPods(int pods) throws Exception {
    var cluster = client.resources(ComputeCluster.class).inNamespace(namespace).withName("default");
    Eventually.holds(
        () -> assertThat(cluster.require().getStatus()).extracting("usage.pods").isEqualTo(pods));
    return cluster.require().getStatus().usage();
  }
}
