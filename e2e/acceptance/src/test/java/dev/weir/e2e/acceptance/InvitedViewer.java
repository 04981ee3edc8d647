package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * The acceptance step for a user whose inviter is removed, and for the names hidden from that user.
 */
final class InvitedViewer {
  private static final String RESOURCE =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "%s", "metadata": {"name": "tenders"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Tenders", %s}}""";
  private static final String MODEL =
      """
      "visibility": "Private", "table": "tenders",
      "columns": [{"name": "markup", "expression": "price * 4242"}]""";
  private static final String CHARTS =
      """
      "charts": [{"name": "all", "type": "Table",
        "structuredQuery": {"model": "tenders", "measures": [{"aggregate": "Count"}]}}]""";

  private InvitedViewer() {}

  static void run(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE TABLE tenders AS SELECT 7 AS price");
    try (AcceptanceRestClient viewer = inviteAndRemoveInviter(suite)) {
      drill(suite, viewer);
      scrape(suite, viewer);
    }
    suite.admin.sql("DROP USER vito");
    suite.admin.sql("DROP TABLE tenders");
  }

  private static AcceptanceRestClient inviteAndRemoveInviter(AcceptanceSuite suite)
      throws Exception {
    suite.admin.sql("CREATE USER lena ADMIN");
    suite.admin.sql("CREATE USER vito");
    String token =
        suite.admin.call("POST", "/api/v1/tokens", "{\"user\": \"lena\"}").path("token").asText();
    try (AcceptanceRestClient lena = AcceptanceRestClient.at(suite.target.web(), token)) {
      String url = lena.call("POST", "/api/v1/users/vito/invitation", "{}").path("url").asText();
      JsonNode accepted =
          lena.call(
              "POST",
              "/api/v1/invitations/accept",
              "{\"secret\": \"" + URI.create(url).getFragment() + "\"}");
      assertThat(accepted.path("warnings")).hasSize(1);
      assertThat(suite.admin.sql("DROP USER lena").toString()).contains("remain for vito");
      return AcceptanceRestClient.at(suite.target.web(), accepted.path("token").asText());
    }
  }

  private static void drill(AcceptanceSuite suite, AcceptanceRestClient viewer) throws Exception {
    String dashboard = "/api/v1/dashboards/tenders";
    suite.admin.call("PUT", "/api/v1/models/tenders", RESOURCE.formatted("Model", MODEL));
    suite.admin.call("PUT", dashboard, RESOURCE.formatted("Dashboard", CHARTS));
    assertThat(viewer.call("POST", dashboard + "/charts/all/drill", "{\"rows\": true}").toString())
        .contains("SELECT")
        .doesNotContain("markup", "4242");
    suite.admin.call("DELETE", dashboard, null);
    suite.admin.call("DELETE", "/api/v1/models/tenders?force=true", null);
  }

  private static void scrape(AcceptanceSuite suite, AcceptanceRestClient viewer) throws Exception {
    assertThat(suite.admin.send("GET", "/api/v1/metric-aliases/unknown", null).body())
        .asString(StandardCharsets.UTF_8)
        .contains("no such metric alias");
    double lastFlush = lastAuditFlush(viewer);
    Eventually.holds(() -> assertThat(lastAuditFlush(viewer)).isGreaterThan(lastFlush));
    assertThat(metrics(viewer)).contains("weir_task_failures_total{task=\"audit-writer\"");
    if (suite.target instanceof PodTarget) {
      return; // A web pod does not export the metrics of the gateways.
    }
    suite.admin.sql(
        "CREATE DYNAMIC TABLE won_tenders TARGET_LAG = '2 seconds' AS SELECT price FROM tenders");
    Eventually.holds(() -> assertThat(metrics(suite.admin)).contains("won_tenders"));
    assertThat(metrics(viewer)).contains("lag_seconds{table=").doesNotContain("tenders");
    suite.admin.sql("DROP DYNAMIC TABLE won_tenders");
  }

  private static double lastAuditFlush(AcceptanceRestClient client) throws Exception {
    String series = "weir_task_last_success_timestamp_seconds{task=\"audit-writer\"";
    String sample =
        metrics(client).lines().filter(line -> line.startsWith(series)).findFirst().orElseThrow();
    return Double.parseDouble(sample.substring(sample.indexOf(' ')));
  }

  private static String metrics(AcceptanceRestClient client) throws Exception {
    return new String(client.send("GET", "/metrics", null).body(), StandardCharsets.UTF_8);
  }
}
