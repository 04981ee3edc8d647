package dev.weir.operator.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.Standby;
import dev.weir.crds.condition.Reason;
import io.fabric8.kubernetes.api.model.ContainerResizePolicy;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRequestsTest {
  private static Pod pod(String status) {
    return Serialization.unmarshal(
        """
        apiVersion: v1
        kind: Pod
        spec: {containers: [{name: compute, resources: {requests: {cpu: 50m, memory: 4Gi}}}]}
        status: %s
        """
            .formatted(status),
        Pod.class);
  }

  @Test
  void shouldNeverRaiseARequest() {
    assertThat(PodRequests.of(pod("{}")).in(new Standby(null, null, null)))
        .isEqualTo(new PodRequests(new Quantity("50m"), new Quantity("512Mi")));
  }

  @Test
  void shouldNotChangeTheQosClassOrRestartTheNode() {
    Pod burstable = pod("{qosClass: Burstable}");
    assertThat(PodRequests.findObstacle(burstable)).isEmpty();
    assertThat(PodRequests.findObstacle(pod("{qosClass: Guaranteed}")).orElseThrow().message())
        .contains("limits.cpu");

    PodRequests.main(burstable)
        .setResizePolicy(List.of(new ContainerResizePolicy("memory", "RestartContainer")));

    assertThat(PodRequests.findObstacle(burstable).orElseThrow().message())
        .contains("resizePolicy");
  }

  @ParameterizedTest
  @CsvSource({
    "PodResizePending, Deferred, RESIZE_PENDING",
    "PodResizePending, Infeasible, RESIZE_UNAVAILABLE",
    "PodResizeInProgress, Error, RESIZE_UNAVAILABLE"
  })
  void shouldReportWhyTheKubeletDoesNotResize(String type, String reason, Reason expected) {
    Pod pod = pod("{conditions: [{type: %s, status: 'True', reason: %s}]}".formatted(type, reason));

    assertThat(PodRequests.findDelay(pod))
        .hasValueSatisfying(problem -> assertThat(problem.reason()).isEqualTo(expected))
        .hasValueSatisfying(problem -> assertThat(problem.temporary()).isFalse());
  }

  @Test
  void shouldWaitUntilTheContainerHasTheRequests() {
    String status =
        "{containerStatuses: [{name: compute, resources: {requests: {cpu: 50m, memory: %s}}}]}";

    assertThat(PodRequests.findDelay(pod(status.formatted("512Mi"))).orElseThrow().temporary())
        .isTrue();
    assertThat(PodRequests.findDelay(pod(status.formatted("4096Mi")))).isEmpty();
  }

  @Test
  void shouldNameTheRequiredVersionIfTheSubresourceIsMissing() {
    StandbyState.Problem problem =
        PodResizer.describe(new KubernetesClientException("not found", 404, null));

    assertThat(problem.reason()).isEqualTo(Reason.RESIZE_UNAVAILABLE);
    assertThat(problem.message()).contains("Kubernetes 1.33");
  }
}
