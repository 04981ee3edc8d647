package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.testing.TestingSchedule;

/** The acceptance step that checks that a worker honors what the web service stores of a user. */
final class Subscriptions {
  private static final String PATH = "/api/v1/reports/subscribed";
  private static final String REPORT =
      TestingSchedule.fill(
          """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "subscribed"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Subscribed", "format": "Csv",
        "schedule": {"cron": "DISTANT_CRON"}, "content": {"sql": "SELECT 1"},
        "recipients": [{"mail": {"users": ["subscriber"]}}]}}
      """);

  private Subscriptions() {}

  static void skipAndUnsubscribe(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE USER subscriber");
    suite.admin.call("PUT", PATH, REPORT);
    assertThat(send(suite).path("message").asText()).contains("subscriber: no email address");

    JsonNode token = suite.admin.call("POST", "/api/v1/tokens", "{\"user\": \"subscriber\"}");
    try (AcceptanceRestClient user =
        AcceptanceRestClient.at(suite.target.web(), token.path("token").asText())) {
      user.call("PUT", "/api/v1/subscriptions/subscribed", "{\"subscribed\": false}");
    }
    assertThat(send(suite).path("state").asText()).isEqualTo("QUIET");

    assertThat(suite.admin.send("DELETE", PATH, null).statusCode()).isEqualTo(204);
    suite.admin.sql("DROP USER subscriber");
  }

  private static JsonNode send(AcceptanceSuite suite) throws Exception {
    suite.awaitJob(suite.admin.call("POST", PATH + "/run", "{}"));
    return suite.admin.call("GET", PATH, null).at("/runs/0");
  }
}
