package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads the metrics and resource usage of the operator's pod. */
record OperatorPod(KubernetesClient client, Pod pod) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the nonzero samples of a metric as text lines. */
  List<String> metric(String name) throws IOException, InterruptedException {
    try (LocalPortForward forward = client.pods().resource(pod).portForward(7400);
        HttpClient http = HttpClient.newHttpClient()) {
      URI metrics = URI.create("http://127.0.0.1:" + forward.getLocalPort() + "/metrics");
      String text =
          http.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
              .body();
      return text.lines()
          .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
          .filter(line -> !line.endsWith(" 0.0"))
          .toList();
    }
  }

  /**
   * Resource usage as last measured by the kubelet.
   *
   * @param nanos time of the measurement
   * @param cpuNanos CPU time since the pod started
   * @param memoryBytes working set size
   */
  record Usage(long nanos, long cpuNanos, long memoryBytes) {}

  Usage usage() throws IOException {
    JsonNode summary =
        JSON.readTree(
            client.raw("/api/v1/nodes/" + pod.getSpec().getNodeName() + "/proxy/stats/summary"));
    for (JsonNode one : summary.path("pods")) {
      if (one.at("/podRef/uid").asText().equals(pod.getMetadata().getUid())) {
        Instant at = Instant.parse(one.at("/cpu/time").asText());
        return new Usage(
            TimeUnit.SECONDS.toNanos(at.getEpochSecond()) + at.getNano(),
            one.at("/cpu/usageCoreNanoSeconds").asLong(),
            one.at("/memory/workingSetBytes").asLong());
      }
    }
    throw new AssertionError("the kubelet has no statistics for the operator's pod: " + summary);
  }

  /** Waits for a nonzero sample with the given labels. */
  void await(String name, String labels) throws Exception {
    Eventually.holds(() -> assertThat(metric(name)).anyMatch(line -> line.contains(labels)));
  }
}
