package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.caller.TeamToken;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A fake web server that stores content under the real API's paths, without validating it. */
public final class TestingWeb implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final Map<String, JsonNode> stored = Collections.synchronizedMap(new HashMap<>());
  private final List<String> writes = Collections.synchronizedList(new ArrayList<>());
  private final Map<String, Set<String>> callers = new ConcurrentHashMap<>();
  private volatile String token = "";
  private volatile boolean down;
  private volatile ObjectNode refusal;
  private volatile List<JsonNode> jobs = List.of();

  /** Listens on a free loopback port. */
  public TestingWeb() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Returns the base URL. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Sets the only token that is accepted. */
  public void acceptToken(String only) {
    token = only;
  }

  /**
   * Accepts the administrator's token of Warehouse {@code local} in the namespace, waiting until it
   * exists.
   */
  public void acceptAdminToken(KubernetesClient client, String namespace) throws Exception {
    var secret = client.secrets().inNamespace(namespace).withName("local-admin");
    Eventually.holds(() -> assertThat(secret.get()).isNotNull());
    acceptToken(
        new String(
            Base64.getDecoder().decode(secret.require().getData().get("token")),
            StandardCharsets.UTF_8));
  }

  /** Sets whether all requests fail, as they do while a server is starting. */
  public void setDown(boolean value) {
    down = value;
  }

  /** Sets the jobs to list, each with its {@code state}. */
  public void setJobs(List<JsonNode> all) {
    jobs = List.copyOf(all);
  }

  /**
   * Rejects all later requests that save or validate content with this error. A null {@code code}
   * accepts them again.
   */
  public void reject(String code, String message, String hint) {
    if (code == null) {
      refusal = null;
      return;
    }
    ObjectNode body = error(code, message);
    if (!hint.isEmpty()) {
      body.withObject("error").put("hint", hint);
    }
    refusal = body;
  }

  /** Sets a field of the response at a path, as a run or a write to a table would. */
  public void set(String path, String parent, String field, JsonNode value) {
    stored.compute(
        path,
        (unused, before) -> {
          ObjectNode entry = before == null ? JSON.createObjectNode() : before.deepCopy();
          entry.withObject(parent).set(field, value);
          return entry;
        });
  }

  /** Returns the {@code METHOD path} of every write request. */
  public List<String> writes() {
    synchronized (writes) {
      return List.copyOf(writes);
    }
  }

  /** Returns the teams that sent a {@code METHOD path}, and {@code admin} for the administrator. */
  Set<String> callers(String request) {
    return callers.getOrDefault(request, Set.of());
  }

  /** Returns the stored documents by path. */
  public Map<String, JsonNode> stored() {
    synchronized (stored) {
      return Map.copyOf(stored);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String bearer =
          String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
              .replaceFirst("^Bearer ", "");
      Optional<TeamToken> team = TeamToken.parse(bearer);
      callers
          .computeIfAbsent(
              exchange.getRequestMethod() + " " + path, _ -> ConcurrentHashMap.newKeySet())
          .add(team.map(TeamToken::namespace).orElse("admin"));
      if (down) {
        respond(exchange, 503, error("UNAVAILABLE", "starting"));
      } else if (!token.equals(team.map(TeamToken::adminToken).orElse(bearer))) {
        respond(exchange, 401, error("UNAUTHENTICATED", "who are you"));
      } else if (TestingOwners.covers(path)) {
        TestingOwners.serve(exchange);
      } else {
        serve(exchange, path, body);
      }
    }
  }

  private void serve(HttpExchange exchange, String path, String body) throws IOException {
    String method = exchange.getRequestMethod();
    if (path.equals("/api/v1/jobs")) {
      String query = exchange.getRequestURI().getQuery();
      respond(
          exchange,
          200,
          JSON.createArrayNode()
              .addAll(
                  jobs.stream()
                      .filter(
                          job ->
                              !query.contains("state=")
                                  || query.endsWith("=" + job.path("state").asText()))
                      .toList()));
      return;
    }
    ObjectNode refused = refusal;
    if (refused != null && (method.equals("PUT") || method.equals("POST"))) {
      respond(exchange, 422, refused);
      return;
    }
    switch (method) {
      case "POST" -> {
        JsonNode preset = stored.get(path);
        respond(exchange, path.endsWith("/check") ? 204 : preset == null ? 404 : 200, preset);
      }
      case "PUT" -> {
        writes.add("PUT " + path);
        JsonNode tree = JSON.readTree(body);
        ObjectNode resource = (ObjectNode) tree;
        resource.putObject("status").put("url", address() + path);
        ObjectNode entry = JSON.createObjectNode();
        entry.set("resource", resource);
        if (path.startsWith("/api/v1/service-users/") && !tree.path("token").asText().isEmpty()) {
          entry.putObject("current").put("id", "first").put("createdEpochMillis", 1);
        }
        stored.put(path, entry);
        respond(exchange, 200, entry);
      }
      case "DELETE" -> {
        writes.add("DELETE " + path);
        respond(exchange, stored.remove(path) == null ? 404 : 204, null);
      }
      default -> {
        JsonNode entry = stored.get(path);
        respond(
            exchange,
            entry == null ? 404 : 200,
            entry == null ? error("RESOURCE_NOT_FOUND", path) : entry);
      }
    }
  }

  private static ObjectNode error(String code, String message) {
    ObjectNode body = JSON.createObjectNode();
    body.putObject("error").put("code", code).put("message", message);
    return body;
  }

  private static void respond(HttpExchange exchange, int status, JsonNode body) throws IOException {
    byte[] bytes = body == null ? new byte[0] : JSON.writeValueAsBytes(body);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
