package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryState;
import dev.weir.server.testing.TestingQueryRunner;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the lifecycle of a query through REST: submitting, following, cancelling and looking it up.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class QueriesIT {
  static final String ENDLESS =
      "SELECT count(*) FROM range(1000000) a, range(1000000) b WHERE hash(a.range + b.range) = 3";

  private static final List<String> FINAL = List.of("SUCCEEDED", "FAILED", "CANCELLED");

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
  }

  @Test
  void shouldStreamStatusUntilQueryFinishes() {
    // When
    String id = admin.submit("SELECT number, number::VARCHAR FROM numbers(3000000)");
    List<TestingApi.Event> events = admin.follow(id, event -> true);

    // Then
    assertThat(events).extracting(TestingApi.Event::name).containsOnly("status");
    assertThat(events)
        .allSatisfy(event -> assertThat(event.data().path("id").asText()).isEqualTo(id));
    assertThat(events.subList(0, events.size() - 1))
        .noneSatisfy(event -> assertThat(FINAL).contains(event.data().path("state").asText()));
    List<Long> rows =
        events.stream().map(e -> e.data().at("/stats/rowsReturned").asLong()).toList();
    assertThat(rows).isSorted();
    JsonNode last = events.getLast().data();
    assertThat(last.path("state").asText()).isEqualTo("SUCCEEDED");
    assertThat(last.at("/stats/rowsReturned").asLong()).isEqualTo(3_000_000);
    assertThat(last.at("/stats/bytesReturned").asLong()).isGreaterThan(3_000_000 * 8);
    assertThat(last.at("/stats/percent").asDouble()).isEqualTo(100);
    assertThat(last.at("/columns/0/type").asText()).isEqualTo("UBIGINT");
    assertThat(last.path("error").isNull()).isTrue();
  }

  @Test
  void shouldCancelTheChartOrDownloadOfAClientThatDisconnects() throws IOException {
    admin.follow(admin.submit("CREATE VIEW endless_chart (n) AS " + ENDLESS), event -> true);
    String dashboard =
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "endless"},
         "spec": {"warehouseRef": {"name": "local"}, "title": "Endless",
           "charts": [{"name": "all", "type": "Table", "sql": "SELECT n FROM endless_chart"}]}}
        """;
    HttpResponse<String> applied =
        TestingApi.send(
            admin
                .request("/api/v1/dashboards/endless")
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(dashboard)));
    assertThat(applied.statusCode()).as(applied.body()).isLessThan(300);

    disconnectFrom(
        "structured-queries/data",
        "{\"query\": {\"table\": \"endless_chart\", \"dimensions\": [{\"field\": \"n\"}]}}");
    disconnectFrom("dashboards/endless/charts/all/csv", "{}");
    disconnectFrom("dashboards/endless/pdf", "{}");

    assertThat(admin.delete("/api/v1/dashboards/endless").statusCode()).isLessThan(300);
    admin.follow(admin.submit("DROP VIEW endless_chart"), event -> true);
  }

  /** Closes the connection of a request whose query is running, and awaits its cancellation. */
  private void disconnectFrom(String path, String body) throws IOException {
    String request =
        "POST /api/v1/%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s";
    long cancelled = countChartQueries(QueryState.CANCELLED);
    try (Socket client = new Socket(base.getHost(), base.getPort())) {
      client
          .getOutputStream()
          .write(
              request
                  .formatted(path, node.adminToken(), body.length(), body)
                  .getBytes(StandardCharsets.UTF_8));
      TestingAccess.await(path, () -> countChartQueries(QueryState.RUNNING) > 0);
    }
    TestingAccess.await(path, () -> countChartQueries(QueryState.CANCELLED) > cancelled);
  }

  private long countChartQueries(QueryState state) {
    return node.gateway().history(TestingQueryRunner.ADMIN, 20).stream()
        .filter(query -> query.sql().contains("endless_chart") && query.state() == state)
        .count();
  }

  @Test
  void shouldKeepRunningAfterFollowerDisconnectsAndAllowReconnect() {
    // Given a query whose client disconnects from the status stream once the query is running
    String id = admin.submit(ENDLESS);
    List<TestingApi.Event> first =
        admin.follow(id, event -> !event.data().path("state").asText().equals("RUNNING"));
    assertThat(first.getLast().data().path("state").asText()).isEqualTo("RUNNING");

    // When the query is followed again and then cancelled
    List<TestingApi.Event> second =
        admin.follow(
            id,
            event -> {
              if (event.data().path("state").asText().equals("RUNNING")) {
                assertThat(admin.delete("/api/v1/queries/" + id).statusCode()).isEqualTo(202);
              }
              return true;
            });

    // Then
    assertThat(second.getFirst().data().path("state").asText()).isEqualTo("RUNNING");
    JsonNode last = second.getLast().data();
    assertThat(last.path("state").asText()).isEqualTo("CANCELLED");
    assertThat(last.at("/error/code").asText()).isEqualTo("CANCELLED");
    assertThat(last.at("/error/queryId").asText()).isEqualTo(id);

    // And following a finished query yields only its final status
    assertThat(admin.follow(id, event -> true)).hasSize(1);
    HttpResponse<String> rows = admin.get("/api/v1/queries/" + id + "/rows");
    assertThat(rows.statusCode()).isEqualTo(499);
    assertThat(TestingApi.error(rows).path("code").asText()).isEqualTo("CANCELLED");
    assertThat(admin.delete("/api/v1/queries/" + id).statusCode()).isEqualTo(202);
  }

  @Test
  void shouldRespondToWaitWhenQueryFinishesOrTimeElapses() {
    String ended = admin.submit("SELECT count(*) FROM range(50000000) r(i) WHERE hash(i) = 3");
    assertThat(state(ended + "?wait=30")).isEqualTo("SUCCEEDED");
    assertThat(state(ended + "?wait=30")).isEqualTo("SUCCEEDED");

    String endless = admin.submit(ENDLESS);
    try {
      assertThat(state(endless + "?wait=1")).isIn("PLANNING", "QUEUED", "RUNNING");
      HttpResponse<String> refused = admin.get("/api/v1/queries/" + endless + "?wait=31");
      assertThat(refused.statusCode()).isEqualTo(400);
      assertThat(TestingApi.error(refused).path("message").asText())
          .isEqualTo("The parameter 'wait' is out of range: 31.");
    } finally {
      admin.delete("/api/v1/queries/" + endless);
    }
    assertThat(state(endless + "?wait=30")).isEqualTo("CANCELLED");
  }

  private String state(String query) {
    return TestingApi.json(admin.get("/api/v1/queries/" + query)).path("state").asText();
  }

  @Test
  void shouldReturnNoRowsWhileRunning() {
    String id = admin.submit(ENDLESS);
    try {
      JsonNode page = TestingApi.json(admin.get("/api/v1/queries/" + id + "/rows"));
      assertThat(page.path("complete").asBoolean(true)).isFalse();
      assertThat(page.path("rows").isArray()).isTrue();
      assertThat(page.path("rows")).isEmpty();

      HttpResponse<String> arrow =
          TestingApi.send(
              admin
                  .request("/api/v1/queries/" + id + "/rows")
                  .header("Accept", "application/vnd.apache.arrow.stream"));
      assertThat(TestingApi.error(arrow).path("code").asText()).isEqualTo("QUERY_NOT_FOUND");
    } finally {
      admin.delete("/api/v1/queries/" + id);
    }
    assertThat(admin.await(id).path("state").asText()).isEqualTo("CANCELLED");
  }

  @Test
  void shouldStopAtTheDeadlineOfTheRequest() {
    HttpResponse<String> response =
        admin.post(
            "/api/v1/queries",
            TestingApi.JSON
                .createObjectNode()
                .put("sql", ENDLESS)
                .put("timeoutMillis", 300)
                .toString());

    JsonNode status = admin.await(TestingApi.json(response).path("id").asText());

    assertThat(status.at("/error/code").asText()).isEqualTo("DEADLINE_EXCEEDED");
  }

  @Test
  void shouldReportPositionOfFailedStatement() {
    JsonNode error = admin.fail("SELECT 1,\n  nothing");

    assertThat(error.path("code").asText()).isEqualTo("COLUMN_NOT_FOUND");
    assertThat(error.path("line").asInt()).isEqualTo(2);
    assertThat(error.path("column").asInt()).isEqualTo(3);
  }

  @Test
  void shouldBindParameters() {
    HttpResponse<String> response =
        admin.post(
            "/api/v1/queries",
            "{\"sql\": \"SELECT ? + 1, ?, ?, ?\", \"parameters\": [41, \"a'b\", null, true],"
                + " \"origin\": \"CLI\", \"cache\": false}");
    String id = TestingApi.json(response).path("id").asText();

    assertThat(admin.await(id).at("/origin/kind").asText()).isEqualTo("CLI");
    assertThat(TestingApi.json(admin.get("/api/v1/queries/" + id + "/rows")).path("rows"))
        .isEqualTo(TestingApi.json("[[42,\"a'b\",null,true]]"));
  }

  @Test
  void shouldDescribeWithoutRunning() {
    JsonNode described =
        TestingApi.json(
            admin.post("/api/v1/queries/describe", "{\"sql\": \"SELECT 1 AS a, ? AS b\"}"));

    assertThat(described.path("kind").asText()).isEqualTo("SELECT");
    assertThat(described.path("columns").findValuesAsText("name")).containsExactly("a", "b");
    assertThat(described.path("parameterTypes")).hasSize(1);
  }

  @Test
  void shouldWarmQueriesByExplainingThem() throws Exception {
    HttpResponse<String> response =
        admin.post("/api/v1/queries/warm", "{\"queries\": [\"SELECT 1\", \"SELECT 2;\"]}");

    assertThat(response.statusCode()).isEqualTo(202);
    JsonNode explained = TestingApi.json(response);
    assertThat(explained).hasSize(2);
    for (JsonNode query : explained) {
      assertThat(admin.await(query.path("id").asText()).path("state").asText())
          .isEqualTo("SUCCEEDED");
    }
  }

  @Test
  void shouldReportInvalidQueryInWarmRequest() {
    HttpResponse<String> wrong =
        admin.post("/api/v1/queries/warm", "{\"queries\": [\"SELECT 1\", \"SELECT\\n  2 +\"]}");
    assertThat(TestingApi.error(wrong).path("line").asInt()).isEqualTo(2);

    for (String body :
        List.of("{}", "{\"queries\": []}", "{\"queries\": [\"DROP TABLE nothing\"]}")) {
      assertThat(admin.post("/api/v1/queries/warm", body).statusCode()).as(body).isEqualTo(400);
    }
  }

  @Test
  void shouldReturnNotFoundForUnknownQuery() {
    for (String path : List.of("", "/rows", "/events")) {
      HttpResponse<String> response = admin.get("/api/v1/queries/q-never" + path);
      assertThat(response.statusCode()).as(path).isEqualTo(404);
      JsonNode error = TestingApi.error(response);
      assertThat(error.path("code").asText()).isEqualTo("QUERY_NOT_FOUND");
      assertThat(error.path("hint").asText()).isNotBlank();
    }
    assertThat(admin.delete("/api/v1/queries/q-never").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldShowQueryOnlyToOwnerAndAdministrators() {
    // Given
    TestingApi ada = admin.asNewUser("ada", meta);
    TestingApi bob = admin.asNewUser("bob", meta);
    String done = ada.succeed("SELECT 'secret of ada'").path("id").asText();
    String running = ada.submit(ENDLESS);

    // Then other users cannot distinguish these queries from queries that do not exist
    for (String id : List.of(done, running)) {
      for (String path : List.of("", "/rows", "/events")) {
        HttpResponse<String> others = bob.get("/api/v1/queries/" + id + path);
        assertThat(others.statusCode()).isEqualTo(404);
        assertThat(TestingApi.error(others).path("code").asText()).isEqualTo("QUERY_NOT_FOUND");
        assertThat(others.body().replace(id, "q-never"))
            .isEqualTo(bob.get("/api/v1/queries/q-never" + path).body());
      }
      assertThat(bob.delete("/api/v1/queries/" + id).statusCode()).isEqualTo(404);
      assertThat(admin.get("/api/v1/queries/" + id).statusCode()).isEqualTo(200);
    }
    assertThat(ids(bob)).doesNotContain(done, running);
    assertThat(ids(ada)).contains(done, running);
    assertThat(ids(admin)).contains(done, running);
    assertThat(TestingApi.json(ada.get("/api/v1/queries/" + running)).path("state").asText())
        .isNotEqualTo("CANCELLED");
    assertThat(admin.delete("/api/v1/queries/" + running).statusCode()).isEqualTo(202);
    assertThat(ada.await(running).path("state").asText()).isEqualTo("CANCELLED");
  }

  @Test
  void shouldListNewestFirstUpToLimit() {
    String first = admin.succeed("SELECT 'first'").path("id").asText();
    String second = admin.succeed("SELECT 'second'").path("id").asText();

    JsonNode list = TestingApi.json(admin.get("/api/v1/queries?limit=2"));

    assertThat(list).hasSize(2);
    assertThat(list.findValuesAsText("id")).containsExactly(second, first);
    assertThat(list.at("/0/stats/totalMicros").asLong()).isPositive();
    for (String limit : List.of("0", "-1", "1001")) {
      HttpResponse<String> response = admin.get("/api/v1/queries?limit=" + limit);
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(TestingApi.error(response).path("hint").asText()).contains("1 to 1000");
    }
  }

  private static List<String> ids(TestingApi user) {
    return StreamSupport.stream(
            TestingApi.json(user.get("/api/v1/queries?limit=100")).spliterator(), false)
        .map(query -> query.path("id").asText())
        .toList();
  }
}
