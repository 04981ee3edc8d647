package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingSchedule;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A table with a secret value, a role that may read it and a user with that role, all with the same
 * name.
 */
final class TestingAccess {
  static final String SECRET = "Zebulon";

  final String name;
  final TestingApi admin;
  final TestingApi user;
  private final MetaServiceBlockingStub meta;
  private final JobQueue jobs;

  TestingAccess(String name, TestingApi admin, MetaServiceBlockingStub meta, JobQueue jobs) {
    this.name = name;
    this.admin = admin;
    this.meta = meta;
    this.jobs = jobs;
    this.user = admin.asNewUser(name, meta);
    createTable(SECRET);
    sql("GRANT SELECT ON # TO ROLE #");
  }

  /** Runs statements as the administrator, with {@code #} replaced by the fixture's name. */
  void sql(String... statements) {
    Arrays.stream(statements).forEach(sql -> admin.succeed(named(sql)));
  }

  String named(String text) {
    return text.replace("#", name);
  }

  void createTable(String value) {
    sql(
        "CREATE TABLE # PRIMARY KEY (id) AS SELECT 1 AS id, '"
            + value
            + "' AS person, 4711 AS pay");
  }

  /** Returns a client with a new token for the user that currently has the fixture's name. */
  TestingApi signIn() {
    return new TestingApi(admin.base(), TestingApi.newToken(name, meta).getToken());
  }

  HttpResponse<String> tryPut(TestingApi api, String path, String json) {
    return TestingApi.send(
        api.request(named(path))
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(named(json))));
  }

  String resource(String kind, String slug, String spec) {
    return named(
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "%s", "metadata": {"name": "%s"},
         "spec": {"warehouseRef": {"name": "local"}, "title": "T", %s}}"""
            .formatted(kind, slug, spec));
  }

  /** Stores a Dashboard, Notebook or Report and returns its path. */
  String put(TestingApi api, String kind, String slug, String spec) {
    String path = named("/api/v1/" + kind.toLowerCase(Locale.ROOT) + "s/" + slug);
    ok(tryPut(api, path, resource(kind, slug, spec)));
    return path;
  }

  static String cell(String sql) {
    return "\"cells\": [{\"name\": \"c\", \"type\": \"Query\", \"sql\": \"" + sql + "\"}]";
  }

  /** Returns the spec of a suspended CSV report. */
  static String report(String content, String recipient) {
    return """
        "suspend": true, "schedule": {"cron": "%s"}, "format": "Csv",
        "content": {%s}, "recipients": [{%s}]"""
        .formatted(TestingSchedule.CRON, content, recipient);
  }

  /** Runs a notebook as its schedule would and returns the finished job. */
  JsonNode runNotebook(String slug) {
    String arguments = named("{\"slug\": \"" + slug + "\"}");
    return awaitJob(jobs.submit(NewJob.of("default", "admin", "notebook", slug, arguments)).id());
  }

  /** Sends a report and returns the finished job. */
  JsonNode runReport(String path) {
    return awaitJob(ok(admin.post(path + "/run", "{}")).path("id").asText());
  }

  JsonNode awaitJob(String id) {
    String path = "/api/v1/jobs/" + id;
    await(path, () -> ok(admin.get(path)).path("state").asText().matches("SUCCEEDED|FAILED"));
    return ok(admin.get(path));
  }

  static void await(String subject, BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(90).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(deadline - System.nanoTime()).as("time left for " + subject).isPositive();
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  /** Returns a client for a dashboard guest that has the user's role. */
  TestingApi guest(TestingApi creator, String dashboard) {
    String url =
        ok(creator.post(
                dashboard + "/guests",
                named("{\"role\": \"#\", \"sites\": [\"https://a.example\"]}")))
            .path("url")
            .asText();
    return new TestingApi(admin.base(), url.substring(url.lastIndexOf('/') + 1));
  }

  /** Returns the body of a successful response, asserting that it exposes no user or role ID. */
  static JsonNode ok(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    assertThat(response.body()).doesNotContainIgnoringCase("\\u001f");
    return TestingApi.json(response);
  }
}
