package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the metrics endpoint, which is unauthenticated and must expose no sensitive data. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
class MetricsIT {
  private static final Pattern LABEL = Pattern.compile("[{,]([a-z_]+)=\"");

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;

  @Test
  void shouldServeMetricsWithoutTokenAndExposeNoData() {
    // Given a query that contains a recognizable name
    TestingApi admin = new TestingApi(base, node.adminToken());
    admin.succeed("CREATE TABLE secretive (id BIGINT, PRIMARY KEY (id))");

    // When
    HttpResponse<String> response = new TestingApi(base, null).get("/metrics");

    // Then
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("text/plain");
    assertThat(response.body())
        .contains("weir_queries_total{state=\"succeeded\",}", "weir_query_seconds_count")
        .doesNotContain("secretive", "admin", "weir_wrong");
    assertThat(labels(response.body()))
        .contains("state", "le")
        .isSubsetOf("state", "le", "kind", "end", "log", "reason", "result", "table", "task");
  }

  @Test
  void shouldRevealNamesOnlyToAdministrators() {
    TestingApi admin = new TestingApi(base, node.adminToken());
    TestingApi anonymous = new TestingApi(base, null);
    TestingApi user = admin.asNewUser("scraper", node.meta());
    admin.succeed("CREATE TABLE bids AS SELECT 1 AS id");
    admin.succeed("CREATE DYNAMIC TABLE takeover TARGET_LAG = '77 seconds' AS SELECT id FROM bids");
    Pattern series = Pattern.compile("target_lag_seconds\\{table=\"([^\"]+)\",} 77");
    TestingAccess.await(
        "the gauges",
        () -> admin.get("/metrics").body().contains("failing{table=\"default.takeover\""));

    String alias =
        series
            .matcher(anonymous.get("/metrics").body())
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    for (TestingApi other : List.of(anonymous, user, new TestingApi(base, "weir_wrong"))) {
      assertThat(other.get("/metrics").body())
          .contains("failing{table=\"" + alias)
          .doesNotContain("takeover");
    }
    String path = "/api/v1/metric-aliases/";
    assertThat(TestingApi.json(admin.get(path + alias)).path("name").asText())
        .isEqualTo("default.takeover");
    assertThat(user.get(path + alias).statusCode()).isEqualTo(403);
    for (String invalid : List.of("xx", "a.b", alias.substring(4), "A".repeat(alias.length()))) {
      assertThat(admin.get(path + invalid).statusCode()).isEqualTo(404);
    }
    admin.succeed("DROP DYNAMIC TABLE takeover");
  }

  @Test
  void shouldReportTheRunsOfBackgroundTasks() {
    TestingApi anonymous = new TestingApi(base, null);
    String series = "weir_task_last_success_timestamp_seconds{task=\"audit-writer\"";
    Supplier<List<String>> lastRun =
        () -> anonymous.get("/metrics").body().lines().filter(s -> s.startsWith(series)).toList();
    List<String> before = lastRun.get();

    TestingAccess.await("the next run", () -> !lastRun.get().equals(before));

    assertThat(anonymous.get("/metrics").body())
        .contains("weir_task_failures_total{task=\"audit-writer\"");
  }

  private static Set<String> labels(String metrics) {
    return LABEL
        .matcher(metrics)
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }

  @Test
  void shouldAllowOnlyReadingMetricsWithoutToken() {
    TestingApi anonymous = new TestingApi(base, null);
    assertThat(
            TestingApi.send(anonymous.request("/metrics").POST(BodyPublishers.noBody()))
                .statusCode())
        .isIn(401, 405);
    assertThat(anonymous.get("/metrics/x").statusCode()).isIn(401, 404);
    assertThat(anonymous.get("/api/v1/status").statusCode()).isEqualTo(401);
  }
}
