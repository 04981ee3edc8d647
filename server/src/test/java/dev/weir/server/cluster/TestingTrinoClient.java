package dev.weir.server.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.trino.TrinoQuery;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Sends statements directly to a coordinator, without the checks of a gateway. */
final class TestingTrinoClient implements AutoCloseable {
  private static final RetryPolicy<Object> UNLISTED_NODES =
      RetryPolicy.builder()
          .handleIf(
              (result, _) ->
                  result instanceof Outcome outcome
                      && outcome.error().startsWith("NO_NODES_AVAILABLE"))
          .withDelay(TrinoQuery.NODE_LIST_INTERVAL)
          .build();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI url;

  /**
   * The outcome of a statement.
   *
   * @param error Trino's error name and message; empty if the statement succeeded
   */
  record Outcome(String queryId, ArrayNode rows, String error) {
    /** Returns the rows as JSON, or else the error. */
    String text() {
      return error.isEmpty() ? rows.toString() : error;
    }
  }

  TestingTrinoClient(String url) {
    this.url = URI.create(url);
  }

  HttpClient http() {
    return http;
  }

  URI url() {
    return url;
  }

  Outcome run(Map<String, String> headers, String sql) throws IOException, InterruptedException {
    return Retries.getInterruptibly(UNLISTED_NODES, () -> runOnce(headers, sql));
  }

  private Outcome runOnce(Map<String, String> headers, String sql)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url.resolve("/v1/statement"))
            .header("X-Trino-Catalog", "weir")
            .header("X-Trino-Schema", "default")
            .header("X-Trino-Client-Capabilities", "PARAMETRIC_DATETIME")
            .POST(HttpRequest.BodyPublishers.ofString(sql));
    headers.forEach(request::header);
    ArrayNode rows = JsonMappers.STRICT.createArrayNode();
    while (true) {
      JsonNode page =
          JsonMappers.STRICT.readTree(
              http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
      page.path("data").forEach(rows::add);
      if (!page.hasNonNull("nextUri")) {
        JsonNode error = page.path("error");
        return new Outcome(
            page.path("id").asText(),
            rows,
            error.isObject()
                ? error.path("errorName").asText() + ": " + error.path("message").asText()
                : "");
      }
      request = HttpRequest.newBuilder(URI.create(page.path("nextUri").asText()));
    }
  }

  HttpResponse<String> send(String method, String path, Map<String, String> headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url.resolve(path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    headers.forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    http.close();
  }
}
