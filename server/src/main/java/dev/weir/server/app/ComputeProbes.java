package dev.weir.server.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.config.Role;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.server.component.ComponentStatus;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the probes and metrics of a compute node with the JDK's HTTP server. The responses equal
 * those that Quarkus serves for the other roles. Thread-safe.
 */
final class ComputeProbes implements AutoCloseable {
  private static final String JSON = "application/json;charset=UTF-8";

  private record Response(int status, String type, String body) {}

  private final HttpServer server;
  private final Supplier<List<ComponentStatus>> components;
  private final Supplier<Map<String, String>> credentials;
  private final CollectorRegistry metrics;

  private ComputeProbes(
      HttpServer server,
      Supplier<List<ComponentStatus>> components,
      Supplier<Map<String, String>> credentials,
      CollectorRegistry metrics) {
    this.server = server;
    this.components = components;
    this.credentials = credentials;
    this.metrics = metrics;
  }

  /**
   * Starts the server.
   *
   * @param components checks the components, all of which are required; may block
   * @param credentials reads the fingerprints that a credential rotation waits for
   */
  static ComputeProbes start(
      InetSocketAddress address,
      Supplier<List<ComponentStatus>> components,
      Supplier<Map<String, String>> credentials,
      CollectorRegistry metrics)
      throws IOException {
    HttpServer server = HttpServer.create(address, 0);
    ComputeProbes probes = new ComputeProbes(server, components, credentials, metrics);
    server.createContext("/", probes::serve);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
    return probes;
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response =
          switch (exchange.getRequestURI().getPath()) {
            case "/health/live", "/health/started" -> health(true, "");
            case "/health", "/health/ready" -> readiness();
            case "/healthz" -> healthz();
            case MountedCredential.REPORT_PATH ->
                json(HttpURLConnection.HTTP_OK, credentials.get());
            case "/metrics" -> metrics(exchange.getRequestHeaders().getFirst("Accept"));
            default -> failure(RoleRoutes.notServed(Role.COMPUTE));
          };
      exchange.getResponseHeaders().set("Content-Type", response.type());
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(response.status(), -1);
        return;
      }
      byte[] body = response.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Reports only the names of components, which are constants and need no escaping. */
  private Response readiness() {
    List<ComponentStatus> states = components.get();
    boolean ready = states.stream().allMatch(ComponentStatus::ready);
    String data =
        states.stream()
            .map(state -> '"' + state.name() + "\":" + state.ready())
            .collect(joining(","));
    return health(
        ready, "{\"name\":\"parts\",\"status\":" + status(ready) + ",\"data\":{" + data + "}}");
  }

  /** Returns a response in the format of MicroProfile Health. */
  private static Response health(boolean up, String checks) {
    return new Response(
        up ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
        JSON,
        "{\"status\":" + status(up) + ",\"checks\":[" + checks + "]}");
  }

  private static String status(boolean up) {
    return up ? "\"UP\"" : "\"DOWN\"";
  }

  private Response healthz() throws IOException {
    List<String> failing =
        components.get().stream()
            .filter(state -> !state.ready())
            .map(ComponentStatus::name)
            .toList();
    return failing.isEmpty()
        ? new Response(HttpURLConnection.HTTP_OK, "text/plain;charset=UTF-8", "ok")
        : failure(HealthzResource.notReady(failing));
  }

  private Response metrics(@Nullable String accept) throws IOException {
    String format = TextFormat.chooseContentType(accept);
    StringWriter text = new StringWriter();
    TextFormat.writeFormat(format, text, metrics.metricFamilySamples());
    return new Response(HttpURLConnection.HTTP_OK, format, text.toString());
  }

  private static Response failure(WeirException failure) throws IOException {
    return json(failure.code().httpStatus(), ErrorBody.of(failure, null));
  }

  private static Response json(int status, Object body) throws IOException {
    return new Response(status, JSON, JsonMappers.STRICT.writeValueAsString(body));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
