package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends requests below {@code /api/v1} with additional headers. Bodies may use single quotes. */
record TestingCalls(TestingApi api, Map<String, String> headers) {
  TestingCalls with(String header, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(header, value);
    return new TestingCalls(api, all);
  }

  TestingCalls as(@Nullable String token) {
    return new TestingCalls(new TestingApi(api.base(), token), Map.of());
  }

  /** Sends a request such as {@code "PUT /roles/eu"}. A backtick stands for a single quote. */
  HttpResponse<String> send(String operation, String body) {
    int space = operation.indexOf(' ');
    HttpRequest.Builder request =
        api.request("/api/v1" + operation.substring(space + 1))
            .header("Content-Type", "application/json")
            .method(
                operation.substring(0, space),
                BodyPublishers.ofString(body.replace('\'', '"').replace('`', '\'')));
    headers.forEach(request::header);
    return TestingApi.send(request);
  }

  JsonNode call(String operation, String body) {
    return ok(send(operation, body));
  }

  JsonNode call(String operation) {
    return call(operation, "");
  }

  /** Returns the code and message of a request that must fail. */
  String fail(String operation, String body) {
    JsonNode error = TestingApi.error(send(operation, body));
    return error.path("code").asText() + ": " + error.path("message").asText();
  }

  /** Returns the matching audit entries as {@code user action object outcome}, newest first. */
  List<String> audit(String query) {
    return call("GET /audit?" + query)
        .path("entries")
        .valueStream()
        .map(
            entry ->
                Stream.of("user", "action", "object", "outcome")
                    .map(field -> entry.path(field).asText())
                    .collect(Collectors.joining(" ")))
        .toList();
  }
}
