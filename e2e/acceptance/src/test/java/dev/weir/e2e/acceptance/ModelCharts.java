package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;

/** The acceptance step for a Model resource and a dashboard with a structured query on it. */
final class ModelCharts {
  private ModelCharts() {}

  static void applyAndQuery(AcceptanceSuite suite) throws Exception {
    suite.admin.sql(
        "CREATE TABLE depots PRIMARY KEY (id) AS FROM (VALUES (1, 'Aix'), (2, 'Bonn')) t(id, town)");
    suite.admin.sql(
        "CREATE TABLE rentals AS FROM (VALUES (1, 1), (1, 2), (2, 6)) t(depot_id, hours)");
    suite.target.apply(suite.resource("model.yaml"));

    Eventually.holds(
        () ->
            assertThat(rows(suite, "data", "{}"))
                .hasToString("[[\"Aix\",1.5,\"v\"],[\"Bonn\",6.0,\"v\"],[null,3.0,\"t\"]]"));
    assertThat(rows(suite, "data", "{\"filters\": {\"town\": {\"values\": [\"Aix\"]}}}"))
        .hasToString("[[\"Aix\",1.5,\"v\"],[null,1.5,\"t\"]]");
    assertThat(
            rows(
                suite,
                "drill/data",
                "{\"rows\": true, \"steps\": [{\"mark\": {\"values\": {\"depot.town\": \"Bonn\"}}}]}"))
        .hasToString("[[2,6,\"Bonn\"]]");
    assertThat(suite.admin.send("DELETE", "/api/v1/models/rentals", null).statusCode())
        .isEqualTo(409);
  }

  private static JsonNode rows(AcceptanceSuite suite, String action, String body) throws Exception {
    return suite
        .admin
        .call("POST", "/api/v1/dashboards/rentals/charts/towns/" + action, body)
        .path("rows");
  }
}
