package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** The acceptance step for a chart whose query returns more rows than it shows. */
final class TruncatedCharts {
  private static final String PATH = "/api/v1/dashboards/long-line";
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "long-line"},
       "spec": {"title": "Long line", "warehouseRef": {"name": "%s"},
         "charts": [{"name": "line", "type": "Line", "encoding": {"x": "i", "y": ["v"]},
           "sql": "SELECT i, 2 * i AS v FROM range(12345) t(i) ORDER BY i"}]}}
      """;

  private TruncatedCharts() {}

  static void verify(AcceptanceRestClient admin) throws IOException, InterruptedException {
    admin.call("PUT", PATH, DASHBOARD.formatted(AcceptanceTarget.WAREHOUSE));

    JsonNode data = admin.call("POST", PATH + "/charts/line/data", "{}");

    assertThat(data.path("rows").size()).isEqualTo(10_000);
    assertThat(data.path("truncated").asBoolean()).isTrue();
    assertThat(data.path("totalRows").asLong()).isEqualTo(12_345);
  }
}
