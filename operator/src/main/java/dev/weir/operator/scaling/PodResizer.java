package dev.weir.operator.scaling;

import dev.weir.crds.cluster.Standby;
import dev.weir.operator.diagnosis.StableText;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.scaling.StandbyState.Problem;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lowers and restores the requests of running pods through the {@code resize} subresource. Limits
 * never change, so a pod can run any query before its requests are restored. Neither does the
 * workload's template, so Kubernetes replaces no pod. Thread-safe.
 */
public final class PodResizer {
  /**
   * Records the CPU and memory requests to restore. The workload's template cannot supply them: it
   * may be of a later revision, and an admission controller may have changed the pod.
   */
  private static final String ANNOTATION = "weir.dev/requests-before-standby";

  private static final String AMOUNT = "(\\d+(?:\\.\\d+)?(?:[mkMGTPE]|[KMGTPE]i|e\\d{1,2})?)";
  private static final Pattern RECORDED = Pattern.compile("cpu=" + AMOUNT + ",memory=" + AMOUNT);

  private final KubernetesClient client;
  private final OperatorMetrics metrics;

  /** Writes through {@code client}, which the caller closes. */
  public PodResizer(KubernetesClient client, OperatorMetrics metrics) {
    this.client = client;
    this.metrics = metrics;
  }

  /** Lists the pods that are neither terminating nor evicted. */
  List<Pod> listLive(String namespace, Map<String, String> selector) {
    return client.pods().inNamespace(namespace).withLabels(selector).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .filter(pod -> !List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase()))
        .toList();
  }

  /** Lowers a pod's requests. Returns why it does not have the lower requests yet. */
  Optional<Problem> lower(Pod pod, Standby standby) {
    Optional<PodRequests> recorded = findRecorded(pod);
    PodRequests full = recorded.orElse(PodRequests.of(pod));
    PodRequests lowered = full.in(standby);
    if (recorded.isEmpty() && !lowered.matches(full)) {
      Optional<Problem> obstacle = PodRequests.findObstacle(pod);
      if (obstacle.isPresent()) {
        return obstacle;
      }
      // First, so that the requests can be restored if the operator stops between the two writes.
      Optional<Problem> refusal =
          annotate(pod, "cpu=%s,memory=%s".formatted(full.cpu(), full.memory()));
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return resize(pod, lowered);
  }

  /** Restores a pod's requests if they were lowered. Returns why it does not have them yet. */
  Optional<Problem> restore(Pod pod) {
    Optional<PodRequests> recorded = findRecorded(pod);
    Optional<Problem> problem = recorded.flatMap(full -> resize(pod, full));
    if (recorded.isPresent() && problem.isEmpty()) {
      // The next reconcile removes an annotation that remains.
      var unused = annotate(pod, null);
    }
    return problem;
  }

  private static Optional<PodRequests> findRecorded(Pod pod) {
    Matcher text =
        RECORDED.matcher(pod.getMetadata().getAnnotations().getOrDefault(ANNOTATION, ""));
    return text.matches()
        ? Optional.of(new PodRequests(new Quantity(text.group(1)), new Quantity(text.group(2))))
        : Optional.empty();
  }

  /** Returns the cause of a failure, such as a pod that has been deleted meanwhile. */
  private Optional<Problem> annotate(Pod pod, @Nullable String value) {
    String patch =
        "{\"metadata\":{\"annotations\":{\"%s\":%s}}}"
            .formatted(ANNOTATION, value == null ? "null" : '"' + value + '"');
    try {
      var unused = client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    } catch (KubernetesClientException e) {
      String cause = e.getStatus() == null ? "no response" : e.getStatus().getMessage();
      return Optional.of(
          PodRequests.unavailable(
              "the API server did not annotate the pod: " + StableText.of(cause)));
    }
    metrics.recordWrite("Pod", "apply");
    return Optional.empty();
  }

  private Optional<Problem> resize(Pod pod, PodRequests requests) {
    if (requests.matches(PodRequests.of(pod))) {
      return PodRequests.findDelay(pod);
    }
    String patch =
        """
        {"spec":{"containers":[{"name":"%s","resources":{"requests":{"cpu":"%s","memory":"%s"}}}]}}
        """
            .formatted(PodRequests.main(pod).getName(), requests.cpu(), requests.memory());
    try {
      Pod resized =
          client
              .resource(pod)
              .subresource("resize")
              .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch);
      metrics.recordWrite("Pod", "apply");
      return PodRequests.findDelay(resized);
    } catch (KubernetesClientException e) {
      return Optional.of(describe(e));
    }
  }

  /** No failure fails the reconcile, because the node serves with any requests. */
  static Problem describe(KubernetesClientException failure) {
    if (failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
      return PodRequests.unavailable(
          "the API server has no pods/resize; use Kubernetes 1.33 or later with the feature gate"
              + " InPlacePodVerticalScaling");
    }
    return PodRequests.unavailable(
        failure.getStatus() == null
            ? "the API server did not respond to the resize"
            : "the API server refused the resize: "
                + StableText.of(failure.getStatus().getMessage()));
  }
}
