package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The acceptance step that checks that a user can no longer read stored output, such as an export,
 * after their permissions or identity have changed.
 */
final class RevokedAccess {
  private RevokedAccess() {}

  static void withholdAnExport(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE ROLE exporters");
    suite.admin.sql("GRANT SELECT ON orders TO ROLE exporters");
    String file;
    try (AcceptanceRestClient eve = createExporter(suite)) {
      JsonNode job =
          eve.call(
              "POST",
              "/api/v1/exports",
              "{\"sql\": \"SELECT city FROM orders\", \"format\": \"CSV\"}");
      assertThat(suite.awaitJob(job).path("principal").asText()).isEqualTo("eve");
      file = "/api/v1/exports/" + job.path("id").asText() + "/file";
      assertThat(eve.send("GET", file, null).statusCode()).isEqualTo(200);

      suite.admin.sql("REVOKE ROLE exporters FROM USER eve");
      assertThat(eve.send("GET", file, null).statusCode()).isEqualTo(403);
    }
    suite.admin.sql("DROP USER eve");
    try (AcceptanceRestClient successor = createExporter(suite)) {
      assertThat(successor.send("GET", file, null).statusCode()).isEqualTo(404);
      assertThat(successor.call("GET", "/api/v1/queries", null)).isEmpty();
    }
  }

  private static AcceptanceRestClient createExporter(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE USER eve");
    suite.admin.sql("GRANT ROLE exporters TO USER eve");
    JsonNode token = suite.admin.call("POST", "/api/v1/tokens", "{\"user\": \"eve\"}");
    return AcceptanceRestClient.at(suite.target.web(), token.path("token").asText());
  }
}
