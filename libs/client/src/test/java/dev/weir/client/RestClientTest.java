package dev.weir.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the same tests with both HTTP transports of {@link RestClient}, against a local HTTP server.
 */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class RestClientTest {
  @Parameter boolean reconciler;
  @TempDir Path directory;

  private HttpServer server;
  private RestClient client;
  private volatile int status = 200;
  private volatile String response = "{}";
  private volatile String authorization;
  private volatile byte[] received;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            authorization = exchange.getRequestHeaders().getFirst("Authorization");
            received = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    client =
        reconciler
            ? RestClient.forReconciler(URI.create(url), () -> "secret", Duration.ofMinutes(1), null)
            : RestClient.forCommand(url, "secret");
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  @Test
  void shouldSendAndReceiveJsonWithTheToken() {
    response = "{\"name\":\"später\"}";

    assertThat(client.post("/a", RestClient.object().put("sql", "ü")).path("name").asText())
        .isEqualTo("später");
    assertThat(new String(received, StandardCharsets.UTF_8)).isEqualTo("{\"sql\":\"ü\"}");
    assertThat(authorization).isEqualTo("Bearer secret");
  }

  @Test
  void shouldUploadOneFileRawAndSeveralAsTar() throws IOException {
    Path first = Files.writeString(directory.resolve("a.csv"), "1\n");
    Path second = Files.writeString(directory.resolve("b.csv"), "2\n");

    client.postFile("/a", first);
    assertThat(received).asString().isEqualTo("1\n");

    client.postTar("/a", List.of(first, second));
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new ByteArrayInputStream(received))) {
      for (Path file : List.of(first, second)) {
        assertThat(tar.getNextEntry().getName()).isEqualTo(file.toString());
        assertThat(tar.readAllBytes()).isEqualTo(Files.readAllBytes(file));
      }
      assertThat(tar.getNextEntry()).isNull();
    }
  }

  @Test
  void shouldThrowTheErrorOfTheServer() {
    status = 404;
    response =
        "{\"error\":{\"code\":\"TABLE_NOT_FOUND\",\"message\":\"no t\",\"hint\":\"Make it.\"}}";

    assertThatThrownBy(() -> client.get("/a"))
        .hasMessage("no t")
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.TABLE_NOT_FOUND);
              assertThat(e.hint()).isEqualTo("Make it.");
            });
    assertThat(client.find("/a")).isEmpty();
    assertThat(client.deleteIfExists("/a")).isFalse();
  }

  @Test
  void shouldReportTheErrorPageOfAProxyAsUnavailable() {
    status = 502;
    response = "<html>Bad Gateway</html>";

    assertThatThrownBy(() -> client.get("/a?key=private"))
        .hasMessage("/a returned HTTP status 502.")
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }
}
