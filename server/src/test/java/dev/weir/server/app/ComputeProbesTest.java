package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.server.component.ComponentStatus;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ComputeProbesTest {
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final HttpClient http = HttpClient.newHttpClient();
  private volatile boolean metaReady = true;
  private ComputeProbes probes;

  @BeforeEach
  void start() throws IOException {
    probes =
        ComputeProbes.start(
            new InetSocketAddress("127.0.0.1", 0),
            () ->
                List.of(
                    new ComponentStatus("meta", metaReady, "internal detail"),
                    new ComponentStatus("compute", true, "")),
            () -> Map.of("INTERNAL_TOKEN", "f00d"),
            metrics);
  }

  @AfterEach
  void stop() {
    http.close();
    probes.close();
  }

  @Test
  void shouldBeReadyWhileEveryComponentIsReady() throws Exception {
    HttpResponse<String> ready = request("GET", "/health/ready");

    assertThat(ready.statusCode()).isEqualTo(200);
    assertThat(json(ready).path("status").asText()).isEqualTo("UP");
    assertThat(request("GET", "/healthz").body()).isEqualTo("ok");
    assertThat(request("HEAD", "/healthz").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldBeLiveButNotReadyWithoutMeta() throws Exception {
    metaReady = false;

    HttpResponse<String> ready = request("GET", "/health/ready");
    HttpResponse<String> healthz = request("GET", "/healthz");

    assertThat(request("GET", "/health/live").statusCode()).isEqualTo(200);
    assertThat(ready.statusCode()).isEqualTo(503);
    assertThat(ready.body()).doesNotContain("internal detail");
    assertThat(json(ready).at("/checks/0/data")).hasToString("{\"meta\":false,\"compute\":true}");
    assertThat(healthz.statusCode()).isEqualTo(503);
    assertThat(json(healthz).at("/error/message").asText()).isEqualTo("Weir is not ready: meta.");
  }

  @Test
  void shouldReportItsCredentialsWhileItIsNotReady() throws Exception {
    metaReady = false;

    HttpResponse<String> report = request("GET", MountedCredential.REPORT_PATH);

    assertThat(report.statusCode()).isEqualTo(200);
    assertThat(report.body()).isEqualTo("{\"INTERNAL_TOKEN\":\"f00d\"}");
  }

  @Test
  void shouldServeMetricsAndNoOtherEndpoint() throws Exception {
    Counter.build("weir_writes_total", "Writes").register(metrics).inc();

    HttpResponse<String> other = request("GET", "/api/v1/status");

    assertThat(request("GET", "/metrics").body()).contains("weir_writes_total 1.0");
    assertThat(other.statusCode()).isEqualTo(404);
    assertThat(json(other).at("/error/code").asText()).isEqualTo("RESOURCE_NOT_FOUND");
  }

  private HttpResponse<String> request(String method, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + probes.port() + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode json(HttpResponse<String> response) throws IOException {
    return JsonMappers.STRICT.readTree(response.body());
  }
}
