package dev.weir.operator.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake web server that runs the statements of one Stream and one Connection. */
final class TestingStreamWeb implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private volatile String settings;
  private volatile String phase = "Running";
  private volatile String error;

  TestingStreamWeb() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/api/v1/queries", this::handle);
    server.createContext("/api/v1/owners/STREAM/revisions", this::reportActivity);
    server.createContext(
        TestingOwners.PATH,
        exchange -> {
          try (exchange) {
            TestingOwners.serve(exchange);
          }
        });
    server.start();
  }

  /** The Stream's revision changes with every poll, as it does while rows arrive. */
  private void reportActivity(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = JSON.writeValueAsBytes(Map.of("it", UUID.randomUUID().toString()));
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Returns all statements except SHOW STREAMS. */
  List<String> writes() {
    return List.copyOf(writes);
  }

  void setState(String newPhase, String newError) {
    error = newError;
    phase = newPhase;
  }

  /** Completes the drop of the Stream. */
  void release() {
    settings = null;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Object response;
      if (exchange.getRequestMethod().equals("POST")) {
        String sql = JSON.readTree(exchange.getRequestBody()).path("sql").asText();
        response = Map.of("id", run(sql), "state", "SUCCEEDED");
      } else {
        response = Map.of("rows", rows(exchange.getRequestURI().getPath()));
      }
      byte[] body = JSON.writeValueAsBytes(response);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private String run(String sql) {
    if (sql.startsWith("SHOW STREAMS")) {
      return "show";
    }
    writes.add(sql);
    if (sql.startsWith("CREATE OR REPLACE STREAM")) {
      settings = sql.substring(sql.indexOf('{'), sql.length() - 1);
    } else if (sql.startsWith("DROP STREAM")) {
      setState("Dropping", "the database is down");
    }
    return "other";
  }

  private List<List<Object>> rows(String path) {
    if (!path.contains("/show/")) {
      return List.of(List.of("PostgreSQL", 1));
    }
    String code = error == null ? null : "INVALID_RESOURCE";
    return settings == null
        ? List.of()
        : List.of(
            Arrays.asList(
                "it",
                "kafka:t",
                phase,
                2,
                30,
                null,
                1_200,
                1,
                null,
                "offset 7: not JSON",
                code,
                error,
                null,
                null,
                "{\"0\":\"1201\"}",
                "0123456789abcdef",
                "admin",
                settings));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
