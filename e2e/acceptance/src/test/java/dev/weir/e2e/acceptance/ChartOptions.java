package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** The acceptance step for display options: they are validated, stored and rendered. */
final class ChartOptions {
  private static final String PATH = "/api/v1/dashboards/state-map";
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "state-map"},
       "spec": {"title": "States", "warehouseRef": {"name": "%s"},
         "charts": [{"name": "map", "type": "RegionMap", "encoding": {"x": "state", "value": "n"},
           "sql": "SELECT 'Georgia' AS state, 1 AS n", "display": {"map": "%s"}},
           {"name": "gauge", "type": "Gauge", "sql": "SELECT 1500 AS n", "encoding": {"value": "n"},
            "display": {"gauge": {"target": 2000}}},
           {"name": "rows", "type": "Table", "sql": "SELECT 1500 AS n", "display": {"cellColors": [
             {"column": "n", "rules": [{"operator": "AtLeast", "value": 1, "color": "Green"}]}]}}]}}
      """;

  private ChartOptions() {}

  static void verify(AcceptanceRestClient admin) throws IOException, InterruptedException {
    HttpResponse<byte[]> refused =
        admin.send("PUT", PATH, DASHBOARD.formatted(AcceptanceTarget.WAREHOUSE, "UK"));
    assertThat(new String(refused.body(), StandardCharsets.UTF_8))
        .contains("display.map: there is no map of");

    admin.call("PUT", PATH, DASHBOARD.formatted(AcceptanceTarget.WAREHOUSE, "US"));

    assertThat(admin.call("GET", PATH, null).at("/resource/spec/charts/0/display/map").asText())
        .isEqualTo("US");
    assertThat(
            admin
                .call("GET", PATH, null)
                .at("/resource/spec/charts/1/display/gauge/target")
                .asInt())
        .isEqualTo(2000);
    assertThat(admin.send("POST", PATH + "/pdf", "{}").body())
        .startsWith("%PDF-".getBytes(StandardCharsets.US_ASCII));
    assertThat(admin.send("DELETE", PATH, null).statusCode()).isEqualTo(204);
  }
}
