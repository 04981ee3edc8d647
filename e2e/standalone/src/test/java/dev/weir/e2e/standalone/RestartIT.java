package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests restarting a packaged process on its data after a kill or a graceful shutdown. */
@OnFlights
@Timeout(600)
class RestartIT {
  private static final int FILES = 8;
  private static final int FILE_ROWS = 100_000;
  private static final int GOING_AWAY = 1001;

  @TempDir Path temp;

  @Test
  @Tag("long")
  void shouldRecoverAfterKillAndLoadEachFileOnce(RunningWeir weir) throws Exception {
    // Given a process that is killed after loading some of a Table's files
    Path table = writeTableOfParts();
    CompletableFuture<Outcome> apply =
        CompletableFuture.supplyAsync(() -> weir.run("apply", "-f", table.toString()));
    TestingApi api = weir.api();
    while (TestingApi.json(api.get("/api/v1/catalog/default/parts")).path("rows").asLong() == 0) {
      assertThat(apply).as("the apply is still running while the load is polled").isNotDone();
      Thread.sleep(10);
    }
    weir.killHard();
    apply.get();

    // And a status that does not record the loads, as if the kill came between the commit and the
    // status update
    Path stored = weir.data().resolve("resources/Table.default.parts.json");
    JsonNode resource = new ObjectMapper().readTree(stored.toFile());
    ObjectNode status = (ObjectNode) resource.at("/document/status");
    assertThat(status.path("loaded").size()).isLessThan(FILES);
    status.remove("loaded");
    Files.writeString(stored, resource.toString());

    // When
    Outcome again = weir.up(FlightsWeir.APPLIED.toArray(String[]::new));

    // Then the restarted server prints one sign-in link after everything is ready
    assertThat(again.out())
        .contains(weir.url() + "/login#token=" + weir.token())
        .contains("✓ Table/flights", "✓ Table/parts", "✓ Dashboard/", "✓ Notebook/")
        .doesNotContain("✗");
    assertThat(again.out().lines().filter(line -> line.contains("/login#token="))).hasSize(1);
    assertThat(api.rows("SELECT count(*) FROM flights").toString()).isEqualTo("[[3000000]]");
    assertThat(
            api.rows("SELECT part, count(*), count(DISTINCT n) FROM parts GROUP BY 1 ORDER BY 1")
                .toString())
        .isEqualTo(
            IntStream.range(0, FILES)
                .mapToObj(part -> "[%d,%d,%d]".formatted(part, FILE_ROWS, FILE_ROWS))
                .collect(Collectors.joining(",", "[", "]")));
    assertThat(weir.succeed("get", "table", "parts", "-o", "yaml").out())
        .contains("reason: AsSpecified", "parts/part-0.csv", "parts/part-" + (FILES - 1) + ".csv");
    weir.succeed("delete", "table", "parts");
    api.succeed("DROP TABLE parts");
  }

  private Path writeTableOfParts() throws IOException {
    Path files = Files.createDirectories(temp.resolve("parts"));
    for (int part = 0; part < FILES; part++) {
      int number = part;
      Files.writeString(
          files.resolve("part-" + part + ".csv"),
          IntStream.range(0, FILE_ROWS)
              .mapToObj(row -> number + "," + row)
              .collect(Collectors.joining("\n", "part,n\n", "\n")));
    }
    return Files.writeString(
        temp.resolve("table.yaml"),
        """
        apiVersion: weir.dev/v1alpha1
        kind: Table
        metadata:
          name: parts
        spec:
          warehouseRef:
            name: local
          columns:
            - { name: id, type: BIGINT }
            - { name: part, type: BIGINT }
            - { name: n, type: BIGINT }
          primaryKey: [id]
          load:
        """
            + IntStream.range(0, FILES)
                .mapToObj(
                    part -> "    - { source: parts/part-" + part + ".csv, rowNumberColumn: id }\n")
                .collect(Collectors.joining()));
  }

  @Test
  void shouldShutDownGracefullyAndRestartWithItsState(RunningWeir weir) throws Exception {
    // Given a finished query
    TestingApi api = weir.api();
    String query = api.succeed("SELECT 'before' AS word").path("id").asText();
    assertThat(api.get("/api/v1/queries/" + query + "/rows").body()).contains("[[\"before\"]]");
    Path log = weir.data().resolve("logs/weir.log");
    int linesBefore = Files.readAllLines(log).size();

    // When
    stopWithOpenConnections(weir);

    // Then
    assertThat(weir.run("status").exitCode()).isEqualTo(1);
    assertThat(Files.readAllLines(log).stream().skip(linesBefore))
        .isNotEmpty()
        // Ratis reports long garbage collections, which happen at any time on a busy host.
        .filteredOn(line -> !line.contains("JvmPauseMonitor"))
        .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));

    // When
    weir.upWithQuickCompiler();

    // Then
    assertThat(weir.succeed("status").out()).contains("meta", "ready", "Flight SQL");
    assertThat(api.rows("SELECT count(*) FROM flights").toString()).isEqualTo("[[3000000]]");
    assertInHistoryWithoutResult(api, query);
  }

  private static void stopWithOpenConnections(RunningWeir weir) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient();
        Socket request = new Socket("127.0.0.1", weir.process().httpPort())) {
      // Given an open WebSocket and a half-sent request
      Listener listener = new Listener();
      WebSocket socket =
          client
              .newWebSocketBuilder()
              .header("Authorization", "Bearer " + weir.token())
              .buildAsync(URI.create(weir.url().replace("http", "ws") + "/api/v1/live"), listener)
              .join();
      assertThat(listener.greeting.get()).contains("\"hello\"");
      OutputStream out = request.getOutputStream();
      out.write(
          """
          POST /api/v1/tokens HTTP/1.1\r
          Host: 127.0.0.1\r
          Authorization: Bearer %s\r
          Content-Type: application/json\r
          Content-Length: 2\r
          \r
          {"""
              .formatted(weir.token())
              .getBytes(StandardCharsets.US_ASCII));

      // When
      CompletableFuture<Outcome> down = CompletableFuture.supplyAsync(() -> weir.run("down"));

      // Then the WebSocket client is notified, and the request may complete
      assertThat(listener.closed.get()).isEqualTo(GOING_AWAY);
      assertThat(socket.isInputClosed()).isTrue();
      out.write("}".getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(request.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 201");
      assertThat(down.get().exitCode()).isZero();
      assertThat(down.get().out()).contains("Stopped");
    }
  }

  /**
   * Asserts that a query remains in the history after a restart, while its result is reported as
   * expired.
   */
  private static void assertInHistoryWithoutResult(TestingApi api, String id) {
    JsonNode status = TestingApi.json(api.get("/api/v1/queries/" + id));
    assertThat(status.path("state").asText()).isEqualTo("SUCCEEDED");
    assertThat(status.path("sql").asText()).isEqualTo("SELECT 'before' AS word");
    assertThat(api.get("/api/v1/queries?limit=100").body()).contains(id);
    assertThat(api.await(id).path("state").asText()).isEqualTo("SUCCEEDED");
    for (String accept : List.of("application/json", "application/vnd.apache.arrow.stream")) {
      HttpResponse<String> rows =
          TestingApi.send(api.request("/api/v1/queries/" + id + "/rows").header("Accept", accept));
      assertThat(rows.statusCode()).isEqualTo(404);
      JsonNode error = TestingApi.error(rows);
      assertThat(error.path("code").asText()).isEqualTo("QUERY_NOT_FOUND");
      assertThat(error.path("message").asText()).contains("expired");
      assertThat(error.path("hint").asText()).isNotBlank();
    }
  }

  private static final class Listener implements WebSocket.Listener {
    private final CompletableFuture<String> greeting = new CompletableFuture<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
      greeting.complete(data.toString());
      socket.request(1);
      return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      closed.complete(code);
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable failure) {
      closed.completeExceptionally(failure);
    }
  }
}
