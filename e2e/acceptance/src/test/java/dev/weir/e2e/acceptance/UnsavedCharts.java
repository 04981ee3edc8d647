package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;

/** The acceptance step for the drill-downs and downloads of the chart builder. */
final class UnsavedCharts {
  private static final String PATH = "/api/v1/structured-queries/";
  private static final String CHART =
      """
      {"query": {"table": "ferries", "dimensions": [{"field": "port", "top": {"count": 1}}],
        "measures": [{"aggregate": "Sum", "field": "seats"}]}}""";

  private UnsavedCharts() {}

  static void drillAndDownload(AcceptanceRestClient admin) throws Exception {
    admin.sql(
        "CREATE TABLE ferries AS FROM (VALUES ('Kiel', 90), ('Kiel', 10), ('Oslo', 7)) t(port, seats)");

    assertThat(csv(admin, CHART).lines().skip(1)).containsExactly("Kiel,100,v", "Other,7,o");
    assertThat(csv(admin, "{\"sourceSql\": \"SELECT count(*) FROM ferries\"}").lines().skip(1))
        .containsExactly("3");
    String drill =
        "{\"chart\": "
            + CHART
            + ", \"rows\": true, \"steps\": [{\"mark\": {\"other\": [\"port\"]}}]}";
    JsonNode query = admin.call("POST", PATH + "drill", drill).path("query");
    assertThat(admin.call("POST", PATH + "data", "{\"query\": " + query + "}").path("rows"))
        .hasToString("[[\"Oslo\",7]]");
  }

  private static String csv(AcceptanceRestClient admin, String body) throws Exception {
    return new String(admin.send("POST", PATH + "csv", body).body(), StandardCharsets.UTF_8);
  }
}
