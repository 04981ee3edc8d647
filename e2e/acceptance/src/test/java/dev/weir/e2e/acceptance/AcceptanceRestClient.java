package dev.weir.e2e.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/** A REST client that authenticates with one token. */
final class AcceptanceRestClient implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String QUERIES = "/api/v1/queries";
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI base;
  private final Closeable connection;
  private final String token;

  private AcceptanceRestClient(URI base, Closeable connection, String token) {
    this.base = base;
    this.connection = connection;
    this.token = token;
  }

  /** Creates a client for a server that is already reachable. */
  static AcceptanceRestClient at(URI base, String token) {
    return new AcceptanceRestClient(base, () -> {}, token);
  }

  /** Connects to a ready Warehouse as its administrator. */
  static AcceptanceRestClient open(KubernetesClient client, String namespace, String warehouse) {
    Pod pod =
        client
            .pods()
            .inNamespace(namespace)
            .withLabels(
                Map.of(
                    "app.kubernetes.io/instance", warehouse, "app.kubernetes.io/component", "web"))
            .list()
            .getItems()
            .stream()
            .filter(Readiness::isPodReady)
            .findFirst()
            .orElseThrow(() -> new AssertionError("no web pod is ready"));
    LocalPortForward forward =
        client
            .pods()
            .inNamespace(namespace)
            .withName(pod.getMetadata().getName())
            .portForward(7400);
    return new AcceptanceRestClient(
        URI.create("http://127.0.0.1:" + forward.getLocalPort()),
        forward,
        adminToken(client, namespace, warehouse));
  }

  /** Reads the administrator token of a Warehouse. */
  static String adminToken(KubernetesClient client, String namespace, String warehouse) {
    Secret admin = client.secrets().inNamespace(namespace).withName(warehouse + "-admin").require();
    return new String(
        Base64.getDecoder().decode(admin.getData().get("token")), StandardCharsets.UTF_8);
  }

  /** Runs a statement to completion and returns its rows as JSON. */
  JsonNode sql(String statement) throws IOException, InterruptedException {
    return rows(submit(statement));
  }

  /** Submits a statement and returns the query ID. */
  String submit(String statement) throws IOException, InterruptedException {
    String body = JSON.createObjectNode().put("sql", statement).toString();
    return call("POST", QUERIES, body).path("id").asText();
  }

  /** Submits a statement to a ComputeCluster and returns the query ID. */
  String submit(String statement, String cluster) throws IOException, InterruptedException {
    String body = JSON.createObjectNode().put("sql", statement).put("cluster", cluster).toString();
    return call("POST", QUERIES, body).path("id").asText();
  }

  /** Returns the statistics of a query. */
  JsonNode stats(String id) throws IOException, InterruptedException {
    return call("GET", QUERIES + "/" + id, null).path("stats");
  }

  /** Returns the state of a query. */
  String state(String id) throws IOException, InterruptedException {
    return call("GET", QUERIES + "/" + id, null).path("state").asText();
  }

  /** Waits for a query and returns its rows. */
  JsonNode rows(String id) throws IOException, InterruptedException {
    JsonNode query;
    do {
      query = call("GET", QUERIES + "/" + id + "?wait=10", null);
    } while (!query.path("state").asText().matches("SUCCEEDED|FAILED|CANCELLED"));
    if (!query.path("state").asText().equals("SUCCEEDED")) {
      throw new AssertionError(query.path("sql").asText() + ": " + query.path("error"));
    }
    return call("GET", QUERIES + "/" + id + "/rows?limit=100000", null).path("rows");
  }

  private HttpRequest request(String method, String path, String body) {
    return HttpRequest.newBuilder(base.resolve(path))
        .timeout(LIMIT)
        .header("Authorization", "Bearer " + token)
        .header("Content-Type", "application/json")
        .method(
            method,
            body == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  /** Sends a request and returns the JSON response. Fails on an error status. */
  JsonNode call(String method, String path, String body) throws IOException, InterruptedException {
    return JSON.readTree(successful(method, path, body));
  }

  /** Sends a GET and returns the response body. Fails on an error status. */
  byte[] download(String path) throws IOException, InterruptedException {
    return successful("GET", path, null);
  }

  private byte[] successful(String method, String path, String body)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response = send(method, path, body);
    if (response.statusCode() >= 300) {
      throw new AssertionError(
          method
              + " "
              + path
              + ": "
              + response.statusCode()
              + new String(response.body(), StandardCharsets.UTF_8));
    }
    return response.body();
  }

  /** Sends a request and returns the response regardless of its status. */
  HttpResponse<byte[]> send(String method, String path, String body)
      throws IOException, InterruptedException {
    return http.send(request(method, path, body), HttpResponse.BodyHandlers.ofByteArray());
  }

  @Override
  public void close() throws IOException {
    connection.close();
    http.close();
  }
}
