package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** The acceptance step for dashboard filters, marks of charts with SQL, and named parameters. */
final class ExploredCharts {
  private static final String PATH = "/api/v1/dashboards/explored";
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "explored"},
       "spec": {"title": "Explored", "warehouseRef": {"name": "%s"},
         "filters": [{"name": "city", "type": "Values", "required": true,
           "targets": [{"table": "explored_view", "column": "city"}]}],
         "charts": [
           {"name": "parity", "type": "Table",
            "sql": "SELECT odd, count(*) AS n FROM explored_view WHERE id < 9 GROUP BY 1"},
           {"name": "total", "type": "Table", "sql": "SELECT count(*) AS n FROM explored_view"},
           {"name": "computed", "type": "Table",
            "sql": "SELECT upper(city) AS city, count(*) AS n FROM explored GROUP BY 1"}]}}
      """;
  private static final String NOT_RENO =
      "\"filters\": {\"city\": {\"values\": [\"Reno\"], \"exclude\": true}}";
  private static final String ODD = "{\"values\": {\"odd\": true}}";

  private ExploredCharts() {}

  static void verify(AcceptanceRestClient admin) throws IOException, InterruptedException {
    admin.sql(
        "CREATE TABLE explored AS SELECT i AS id, i % 2 = 1 AS odd,"
            + " ['Reno', 'Waco', NULL][1 + i % 3] AS city FROM range(12) t(i)");
    admin.sql("CREATE VIEW explored_view AS SELECT * FROM explored WHERE id > 0");
    admin.call("PUT", PATH, DASHBOARD.formatted(AcceptanceTarget.WAREHOUSE));

    assertThat(text(admin.send("POST", PATH + "/charts/total/data", "{}"))).contains("is required");

    // The rows 1, 5, 7 and 11 remain; the city of 5 and 11 is NULL.
    String view =
        "{%s, \"crossFilters\": [{\"chart\": \"parity\", \"mark\": %s}]}".formatted(NOT_RENO, ODD);
    JsonNode total = admin.call("POST", PATH + "/charts/total/data", view);
    assertThat(total.path("rows")).hasToString("[[4]]");
    assertThat(total.has("ignoredFilters") || total.has("ignoredCrossFilters")).isFalse();
    JsonNode unreached = admin.call("POST", PATH + "/charts/computed/data", view);
    assertThat(unreached.path("ignoredFilters")).hasToString("[\"city\"]");
    assertThat(unreached.path("ignoredCrossFilters")).hasToString("[\"parity\"]");
    assertThat(
            admin
                .send("POST", PATH + "/charts/computed/csv", view)
                .headers()
                .allValues("X-Weir-Notice"))
        .singleElement()
        .asString()
        .contains("Ignores the filter city.", "Ignores the selection in parity.");

    String drill =
        "{\"view\": {%s}, \"steps\": [{\"mark\": %s}], \"rows\": true}".formatted(NOT_RENO, ODD);
    assertThat(text(admin.send("POST", PATH + "/charts/parity/drill/csv", drill)).lines().skip(1))
        .containsExactlyInAnyOrder("1,true,Waco", "5,true,", "7,true,Waco");
    assertThat(text(admin.send("POST", PATH + "/charts/computed/drill/data", drill)))
        .contains("computed column");

    String named =
        "{\"sql\": \"SELECT count(*) FROM explored WHERE city = $city AND id > $id\", \"parameters\": [\"Waco\", 1]}";
    assertThat(admin.rows(admin.call("POST", "/api/v1/queries", named).path("id").asText()))
        .hasToString("[[3]]");

    admin.call("DELETE", PATH, null);
    admin.sql("DROP VIEW explored_view");
    admin.sql("DROP TABLE explored");
  }

  private static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }
}
