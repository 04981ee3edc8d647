package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/** The acceptance step for the compute overview, usage, and the cost in a resource's status. */
final class ComputeAndCost {
  private static final String PRICE = "/api/v1/usage/price";
  private static final String OF_DASHBOARD = "?origin=DASHBOARD&name=default/costed";
  private static final String ENDLESS =
      "SELECT count(*) FROM range(1000000000000000) WHERE hash(range) = 1";
  private static final String DASHBOARD =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Dashboard
      metadata: {name: costed, namespace: default}
      spec:
        warehouseRef: {name: %s}
        title: %s
        charts:
          - {name: total, type: Table, sql: 'SELECT sum(hash(range) %% 7) AS total FROM range(2000000)'}
      """;

  private ComputeAndCost() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    showAndCancelARunningQuery(suite.admin);
    // One CPU second costs 2.
    suite.admin.call("PUT", PRICE, "{\"cpuHour\": 7200, \"currency\": \"EUR\"}");
    showTheCostOfADashboard(suite);
    Eventually.holds(
        () ->
            assertThat(suite.target.get("report", "weekly").at("/status/cost/queries").asLong())
                .isPositive());
    assertThat(suite.admin.download("/api/v1/usage/csv?by=dashboard"))
        .asString(StandardCharsets.UTF_8)
        .contains("\"default/costed\",\"Used\",1,");
    assertThat(suite.admin.send("DELETE", PRICE, null).statusCode()).isEqualTo(204);
  }

  private static void showAndCancelARunningQuery(AcceptanceRestClient admin) throws Exception {
    String id = admin.submit(ENDLESS, "default");
    Eventually.holds(
        () -> {
          JsonNode compute = admin.call("GET", "/api/v1/compute?cluster=default", null);
          JsonNode cluster =
              compute
                  .path("clusters")
                  .valueStream()
                  .filter(each -> each.path("isDefault").asBoolean())
                  .findFirst()
                  .orElseThrow();
          assertThat(compute.path("warnings")).isEmpty();
          assertThat(compute.path("queries").findValuesAsText("id")).contains(id);
          assertThat(cluster.path("state").asText()).isEqualTo("RUNNING");
          assertThat(cluster.path("running").asInt()).isPositive();
          assertThat(cluster.at("/nodes/0/cache/hotBytes").isNumber()).isTrue();
        });
    assertThat(admin.call("GET", "/api/v1/compute/streams", null).isArray()).isTrue();

    assertThat(admin.send("DELETE", "/api/v1/queries/" + id, null).statusCode()).isEqualTo(202);

    String cancelled = "/api/v1/activity?state=CANCELLED&cluster=default&q=" + id;
    Eventually.holds(
        () -> assertThat(admin.call("GET", cancelled, null).at("/totals/queries").asInt()).isOne());
  }

  private static void showTheCostOfADashboard(AcceptanceSuite suite) throws Exception {
    apply(suite, "Unused");
    assertThat(suite.target.get("dashboard", "costed").at("/status/cost/queries").asText())
        .isEqualTo("0");
    // Neither hint runs a query of the dashboard, so its usage below is that of one chart.
    String opened = "{\"shown\": {\"total\": {}}}";
    assertThat(suite.admin.send("POST", "/api/v1/dashboards/costed/warm", opened).statusCode())
        .isEqualTo(204);
    assertThat(suite.admin.send("POST", "/api/v1/clusters/default/wake", "{}").statusCode())
        .isEqualTo(204);

    JsonNode chart = suite.admin.call("POST", "/api/v1/dashboards/costed/charts/total/data", "{}");
    double cpuSeconds = chart.at("/stats/cpuMicros").asLong() / 1e6;

    Eventually.holds(
        () ->
            assertThat(
                    suite
                        .admin
                        .call("GET", "/api/v1/usage" + OF_DASHBOARD, null)
                        .at("/total/cpuSeconds")
                        .asDouble())
                .isPositive()
                .isEqualTo(cpuSeconds));
    // The operator would otherwise update the status at its next resync.
    apply(suite, "Used");

    JsonNode cost = suite.target.get("dashboard", "costed").at("/status/cost");
    assertThat(cost.path("cpuSeconds").asDouble()).isEqualTo(cpuSeconds);
    assertThat(cost.path("amount").asDouble()).isCloseTo(2 * cpuSeconds, within(1e-9));
    assertThat(cost.path("currency").asText()).isEqualTo("EUR");
  }

  private static void apply(AcceptanceSuite suite, String title) throws Exception {
    suite.target.apply(
        Files.writeString(
            suite.folder.resolve("costed.yaml"),
            DASHBOARD.formatted(AcceptanceTarget.WAREHOUSE, title)));
  }
}
