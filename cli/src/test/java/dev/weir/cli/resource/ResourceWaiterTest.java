package dev.weir.cli.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.weir.client.RestClient;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResourceWaiterTest {
  @Test
  void shouldReportTheFailureOfANamesakeInAnotherNamespace() throws Exception {
    assertThat(
            awaitFailure(
                table("red", "Ready"), table("blue", "Failed"), table("default", "Failed")))
        .containsExactly(
            "  ✓ Table/t in red: Ready", "  ✗ Table/t in blue: Failed", "  ✗ Table/t: Failed");
  }

  @Test
  void shouldOmitTheOnlyNamespace() throws Exception {
    assertThat(awaitFailure(table("red", "Failed"))).containsExactly("  ✗ Table/t: Failed");
  }

  private static JsonNode table(String namespace, String phase) {
    return RestClient.object()
        .put("kind", "Table")
        .put("namespace", namespace)
        .put("name", "t")
        .put("phase", phase)
        .put("message", phase);
  }

  private static List<String> awaitFailure(JsonNode... items) throws Exception {
    byte[] body = ("{\"items\": " + List.of(items) + "}").getBytes(UTF_8);
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/api/v1/resources",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    PrintStream out = System.out;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    System.setOut(new PrintStream(written, true, UTF_8));
    try (RestClient client =
        RestClient.forCommand("http://127.0.0.1:" + server.getAddress().getPort(), "token")) {
      assertThat(ResourceWaiter.untilSettled(client, id -> true, Set.of())).isFalse();
      return written.toString(UTF_8).lines().toList();
    } finally {
      System.setOut(out);
      server.stop(0);
    }
  }
}
