package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingSchedule;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a scheduled notebook end to end, from YAML to results. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ScheduledNotebookIT {
  private static final String WAREHOUSE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Warehouse
      metadata: { name: local }
      spec: { profile: Development }
      """;

  private static final String NOTEBOOK =
      TestingSchedule.fill(
          """
      apiVersion: weir.dev/v1alpha1
      kind: Notebook
      metadata: { name: watcher }
      spec:
        warehouseRef: { name: local }
        title: Watcher
        schedule: { cron: "DISTANT_CRON" }
        after: [watched]
        parameters: [{ name: least, type: Number, default: "1" }]
        cells:
          - { name: why, type: Text, text: Why }
          - { name: rows, type: Query, sql: "SELECT min(id) AS first FROM watched WHERE id >= $least" }
          - { name: broken, type: Query, sql: "SELECT nothing FROM watched" }
      """);

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;

  private static HttpResponse<String> apply(TestingApi api, String yaml) {
    return TestingApi.send(
        api.request("/api/v1/resources")
            .header("Content-Type", "application/yaml")
            .PUT(BodyPublishers.ofString(yaml)));
  }

  @Test
  void shouldRunWhenTableChangesAndStoreResults() throws InterruptedException {
    // Given
    TestingApi admin = new TestingApi(base, node.adminToken());
    admin.succeed("CREATE TABLE watched (id BIGINT, PRIMARY KEY (id))");
    assertThat(apply(admin, WAREHOUSE).statusCode()).isEqualTo(200);
    assertThat(apply(admin, NOTEBOOK).statusCode()).isEqualTo(200);
    await(admin, "/api/v1/resources/notebook/watcher", nb -> !nb.at("/status/url").isMissingNode());

    // When rows are inserted until the scheduler has observed a change of the table
    JsonNode notebook = null;
    for (int id = 1; notebook == null; id++) {
      admin.succeed("INSERT INTO watched VALUES (" + id + ")");
      JsonNode now =
          TestingApi.json(admin.get("/api/v1/resources/notebook/watcher")).path("status");
      notebook = now.has("lastRunTime") ? now : null;
    }

    // Then the resource's status shows the last and next run, and any failure
    assertThat(notebook.path("nextRunTime").asText()).isEqualTo(TestingSchedule.NEXT_RUN);
    assertThat(notebook.path("lastRunState").asText()).isEqualTo("Failed");
    assertThat(notebook.path("lastError").asText())
        .contains("COLUMN_NOT_FOUND", "/api/v1/notebooks/watcher/run");
    assertThat(admin.get("/api/v1/resources/notebook").body())
        .containsPattern("3 cells; last run [^ ]+Z failed; next run [^ ]+; error: COLUMN_NOT_FOUND")
        .contains("RunFailed");
    assertThat(notebook.path("conditions"))
        .filteredOn(condition -> condition.path("type").asText().equals("Degraded"))
        .map(condition -> condition.path("status").asText())
        .containsExactly("True");

    // And the results are stored with their source tables, for authorized users
    JsonNode run = TestingApi.json(admin.get("/api/v1/notebooks/watcher/run"));
    JsonNode cell = run.at("/cells/0");
    assertThat(cell.path("rows").toString()).isEqualTo("[[1]]");
    assertThat(cell.at("/status/origin/part").asText()).isEqualTo("rows");
    assertThat(cell.at("/status/stats/tables/0/committedEpochMillis").asLong()).isPositive();
    assertThat(run.at("/cells/1/rows").isNull()).isTrue();
    TestingApi other = admin.asNewUser("uninvited", meta);
    assertThat(TestingApi.json(other.get("/api/v1/notebooks/watcher/run")).path("cells")).isEmpty();

    // And the history shows the error only to users who could produce it
    TestingAccess.await(
        "the history",
        () -> admin.get("/api/v1/notebooks/watcher/runs").body().contains("nothing"));
    assertThat(other.get("/api/v1/notebooks/watcher/runs").body())
        .contains("is hidden")
        .doesNotContain("nothing");

    // And the run's job is visible to its owner
    String job = run.path("job").asText();
    JsonNode failed =
        await(admin, "/api/v1/jobs/" + job, j -> j.path("state").asText().equals("FAILED"));
    assertThat(failed.path("message").asText()).isEmpty();
    assertThat(failed.path("subject").asText()).isEqualTo("Notebook default/watcher");
    assertThat(other.get("/api/v1/jobs/" + job).statusCode()).isEqualTo(404);
    assertThat(TestingApi.json(other.get("/api/v1/jobs"))).isEmpty();
    JsonNode again = TestingApi.json(admin.post("/api/v1/jobs/" + job + "/retry", "{}"));
    assertThat(again.path("state").asText()).isEqualTo("QUEUED");
    await(admin, "/api/v1/jobs/" + job, j -> j.path("state").asText().equals("FAILED"));
    assertThat(admin.delete("/api/v1/resources/notebook/watcher").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldContinueAfterAChartThatDoesNotCompile() throws InterruptedException {
    // Given a chart of an unfinished cell
    TestingApi admin = new TestingApi(base, node.adminToken());
    admin.succeed("CREATE TABLE triggers_draft (id BIGINT)");
    String draft =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Notebook
        metadata: { name: draft }
        spec:
          warehouseRef: { name: local }
          title: Draft
          after: [triggers_draft]
          cells:
            - { name: unfinished, type: Query, sql: "SELECT 1 AS n)" }
            - name: counted
              type: Chart
              chart:
                query: unfinished
                type: Table
                structuredQuery: { measures: [{ aggregate: Count }] }
            - { name: later, type: Query, sql: "SELECT 2" }
        """;
    assertThat(apply(admin, WAREHOUSE).statusCode()).isEqualTo(200);
    assertThat(apply(admin, draft).statusCode()).isEqualTo(200);
    await(admin, "/api/v1/resources/notebook/draft", nb -> !nb.at("/status/url").isMissingNode());

    // When
    JsonNode run;
    do {
      admin.succeed("INSERT INTO triggers_draft VALUES (1)");
      run = TestingApi.json(admin.get("/api/v1/notebooks/draft/run"));
    } while (!run.has("cells"));

    // Then
    assertThat(run.at("/cells/1/status/error/code").asText()).isEqualTo("SYNTAX_ERROR");
    assertThat(run.at("/cells/2/rows").toString()).isEqualTo("[[2]]");
    assertThat(admin.delete("/api/v1/resources/notebook/draft").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldRejectInvalidFields() {
    TestingApi admin = new TestingApi(base, node.adminToken());

    JsonNode hour =
        TestingApi.error(apply(admin, NOTEBOOK.replace(TestingSchedule.CRON, "0 25 * * *")));
    assertThat(hour.path("message").asText()).contains("spec.schedule.cron", "hour \"25\"");

    JsonNode text =
        TestingApi.error(
            apply(
                admin,
                NOTEBOOK.replace("{ cron: \"" + TestingSchedule.CRON + "\" }", "\"*/1 * * * *\"")));
    assertThat(text.toString()).contains("spec.schedule", "use {cron: ");
  }

  private static JsonNode await(TestingApi api, String path, Predicate<JsonNode> condition)
      throws InterruptedException {
    JsonNode response = TestingApi.json(api.get(path));
    while (!condition.test(response)) {
      Thread.sleep(50);
      response = TestingApi.json(api.get(path));
    }
    return response;
  }
}
