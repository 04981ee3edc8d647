package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One user's REST client. It logs the requests, and fails on an internal error. Thread-safe.
 *
 * @param restricted whether every response, including an error, must be free of secret values
 */
record Client(
    SharedServer server, String name, String token, boolean restricted, List<String> log) {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int LOGGED_CHARS_MAX = 500;
  private static final Set<String> RUNNING = Set.of("QUEUED", "PLANNING", "RUNNING");
  private static final Set<String> FAULTS =
      Set.of("INTERNAL", "CORRUPT_DATA_FILE", "COMMIT_STATE_UNKNOWN", "SYNTAX_ERROR");

  /** Runs a statement and returns its final status. */
  Response execute(String sql) {
    return run(sql, Map.of(), false);
  }

  /** Runs a query and returns its rows. */
  Response query(String sql) {
    return run(sql, Map.of(), true);
  }

  /** Runs a statement with further request fields, such as its session. */
  Response run(String sql, Map<String, ?> fields, boolean fetchRows) {
    ObjectNode request = TestingApi.JSON.valueToTree(fields);
    Response response = awaitQuery(exchange("POST", "queries", request.put("sql", sql).toString()));
    if (response.ok() && fetchRows) {
      JsonNode stats = response.body().path("stats");
      response = exchange("GET", "queries/" + response.text("/id") + "/rows", "");
      ((ObjectNode) response.body()).set("stats", stats);
    }
    return inspect((fields.isEmpty() ? "" : fields + " ") + sql, response);
  }

  /** Returns the final status of a submitted statement or upload. */
  Response awaitQuery(Response submitted) {
    Response status = submitted;
    while (RUNNING.contains(status.text("/state"))) {
      status = exchange("GET", "queries/" + status.text("/id") + "?wait=10", "");
    }
    return status;
  }

  Response get(String path) {
    return send("GET", path, "");
  }

  /** Returns the lines of a text file, or none if it is refused. */
  List<String> download(String path) {
    HttpResponse<String> file =
        TestingApi.send(
            new TestingApi(server.url().resolve("/api/v1/"), token).request(path).timeout(TIMEOUT));
    log.add("    " + name + ": GET " + path + " -> " + file.statusCode());
    if (restricted) {
      Markers.checkNoSecret(file.body(), "the " + name);
    }
    return file.statusCode() == 200 ? file.body().lines().toList() : List.of();
  }

  Response delete(String path) {
    return send("DELETE", path, "");
  }

  Response post(String path, Object json) {
    return send("POST", path, TestingApi.JSON.valueToTree(json).toString());
  }

  Response put(String path, Object json, String... headers) {
    return send("PUT", path, TestingApi.JSON.valueToTree(json).toString(), headers);
  }

  /** Sends a request to an absolute path, or to one below {@code /api/v1/}. */
  Response send(String method, String path, String body, String... headers) {
    return inspect(method + " " + path + " " + body, exchange(method, path, body, headers));
  }

  private Response exchange(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        new TestingApi(server.url().resolve("/api/v1/"), token)
            .request(path)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body));
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    HttpResponse<String> response = TestingApi.send(request);
    JsonNode json = TestingApi.json(response);
    return new Response(
        json.at("/error/code").asText(response.statusCode() < 400 ? "" : "INTERNAL"),
        json,
        response.headers().firstValue("Warning").isPresent() || !json.path("warnings").isEmpty());
  }

  private Response inspect(String request, Response response) {
    String line =
        "    "
            + name
            + ": "
            + abbreviate(request)
            + (response.ok() ? "" : " -> " + abbreviate(response.toString()));
    boolean polled = request.startsWith("GET") && !log.isEmpty() && log.getLast().equals(line);
    if (!polled) {
      log.add(line);
    }
    if (restricted) {
      Markers.checkNoSecret(response.body().toString(), "the " + name);
    }
    Violation.check(
        !FAULTS.contains(response.code()), "a request failed with " + response.code(), response);
    return response;
  }

  private static String abbreviate(String text) {
    String line = text.strip().replace('\n', ' ');
    return line.length() > LOGGED_CHARS_MAX ? line.substring(0, LOGGED_CHARS_MAX) + "..." : line;
  }

  @Override
  public String toString() {
    return name;
  }
}
