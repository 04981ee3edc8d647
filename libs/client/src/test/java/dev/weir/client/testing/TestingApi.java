package dev.weir.client.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A REST client for one user.
 *
 * @param base the server's base URI
 * @param token the access token; null to send none
 */
public record TestingApi(URI base, @Nullable String token) {
  public static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Uses HTTP/1.1, with one connection per active request, so that abandoning a request closes its
   * connection.
   */
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** One server-sent event. */
  public record Event(String name, JsonNode data) {}

  /** Creates a user, with a role of the same name, and returns a client for that user. */
  public TestingApi asNewUser(String name, MetaServiceBlockingStub meta) {
    succeed("CREATE USER " + name);
    succeed("CREATE ROLE " + name);
    succeed("GRANT ROLE " + name + " TO USER " + name);
    return new TestingApi(base, newToken(name, meta).getToken());
  }

  public static CreateTokenResponse newToken(String user, MetaServiceBlockingStub meta) {
    return meta.createToken(
        CreateTokenRequest.newBuilder().setTenant("default").setPrincipal(user).build());
  }

  public HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path));
    return token == null ? request : request.header("Authorization", "Bearer " + token);
  }

  public HttpResponse<String> get(String path) {
    return send(request(path).GET());
  }

  public HttpResponse<String> delete(String path) {
    return send(request(path).DELETE());
  }

  public HttpResponse<String> post(String path, String body) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  public static HttpResponse<String> send(HttpRequest.Builder request) {
    return send(request, BodyHandlers.ofString());
  }

  public static <T> HttpResponse<T> send(
      HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) {
    try {
      return CLIENT.send(request.build(), handler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  public static JsonNode json(HttpResponse<String> response) {
    return json(response.body());
  }

  public static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(text, e);
    }
  }

  /** Returns the error of a response, asserting that it has the standard error format. */
  public static JsonNode error(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isGreaterThanOrEqualTo(400);
    assertThat(response.headers().firstValue("Content-Type").orElse(""))
        .startsWith("application/json");
    return requireDetail(json(response).path("error"));
  }

  private static JsonNode requireDetail(JsonNode detail) {
    assertThat(detail.path("code").asText()).as(detail.toString()).matches("[A-Z_]+");
    assertThat(detail.path("message").asText()).isNotBlank();
    return detail;
  }

  /** Submits a statement and returns its query ID. */
  public String submit(String sql) {
    HttpResponse<String> response =
        post("/api/v1/queries", JSON.createObjectNode().put("sql", sql).toString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    String id = json(response).path("id").asText();
    assertThat(id).isNotBlank();
    return id;
  }

  /** Follows a query until it finishes and returns its final status. */
  public JsonNode await(String id) {
    return follow(id, event -> true).getLast().data();
  }

  /** Collects a query's events until {@code shouldContinue} returns false or the stream ends. */
  public List<Event> follow(String id, Predicate<Event> shouldContinue) {
    HttpResponse<Stream<String>> response =
        send(
            request("/api/v1/queries/" + id + "/events").header("Accept", "text/event-stream"),
            BodyHandlers.ofLines());
    List<Event> events = new ArrayList<>();
    try (Stream<String> lines = response.body()) {
      assertThat(response.statusCode()).isEqualTo(200);
      String name = "";
      for (String line : (Iterable<String>) lines::iterator) {
        if (line.startsWith("event:")) {
          name = line.substring("event:".length()).strip();
        } else if (line.startsWith("data:")) {
          events.add(new Event(name, json(line.substring("data:".length()))));
          if (!shouldContinue.test(events.getLast())) {
            return events;
          }
        }
      }
    }
    return events;
  }

  /** Runs a statement that must succeed and returns its final status. */
  public JsonNode succeed(String sql) {
    JsonNode status = await(submit(sql));
    assertThat(status.path("state").asText()).as(sql + "\n" + status).isEqualTo("SUCCEEDED");
    return status;
  }

  /** Returns the rows of a statement that must succeed, as JSON. */
  public JsonNode rows(String sql) {
    HttpResponse<String> response =
        get("/api/v1/queries/" + succeed(sql).path("id").asText() + "/rows");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return json(response).path("rows");
  }

  /** Returns the error of a statement that must fail. */
  public JsonNode fail(String sql) {
    JsonNode status = await(submit(sql));
    assertThat(status.path("state").asText()).as(sql + "\n" + status).isEqualTo("FAILED");
    return requireDetail(status.path("error"));
  }
}
