package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The acceptance step that checks that a user gains no rows through a refresh or a report. */
final class UnattendedWork {
  private static final String ROLE =
      """
    {"members": ["noor"], "grants": [
      {"object": "default.donors", "privileges": ["Select"], "rowFilter": "id = 1", "columnMasks": {"iban": "'-'"}},
      {"object": "sandbox", "privileges": ["Select", "Insert", "Delete", "Create", "Alter", "Drop"]}]}
    """;

  private static final String REPORT =
      """
    {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "donors"},
     "spec": {"warehouseRef": {"name": "shop"}, "title": "Donors", "suspend": true,
              "schedule": {"cron": "0 7 1 1 *"}, "format": "Csv",
              "content": {"sql": "SELECT (iban || '1')::INT AS n FROM sandbox.feed"},
              "recipients": [{"bucket": {"prefix": "reports/donors"}}]}}
    """;

  private UnattendedWork() {}

  static void check(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE TABLE donors AS FROM (VALUES (1, 'NO93'), (2, 'SE45')) t(id, iban)");
    admin.sql("CREATE NAMESPACE sandbox");
    admin.sql("CREATE USER noor");
    admin.call("PUT", "/api/v1/roles/sandboxed", ROLE);
    String token =
        admin.call("POST", "/api/v1/tokens", "{\"user\": \"noor\"}").path("token").asText();
    try (AcceptanceRestClient noor = AcceptanceRestClient.at(suite.target.web(), token)) {
      noor.sql("CREATE VIEW sandbox.feed AS SELECT 'none' AS iban");
      admin.sql("CREATE DYNAMIC TABLE sandbox.shared TARGET_LAG = '1 day' AS FROM sandbox.feed");
      noor.sql("CREATE OR REPLACE VIEW sandbox.feed AS SELECT iban FROM donors");
      noor.sql("CREATE DYNAMIC TABLE sandbox.own TARGET_LAG = '1 day' AS SELECT iban FROM donors");
      admin.sql("ALTER DYNAMIC TABLE sandbox.own SET TARGET_LAG = '2 days'");
      for (String table : List.of("sandbox.shared", "sandbox.own")) {
        admin.sql("ALTER DYNAMIC TABLE " + table + " REFRESH");
        assertThat(noor.sql("FROM " + table)).hasToString("[[\"-\"]]");
        admin.sql("DROP TABLE " + table + " PURGE");
      }
    }
    checkReport(suite);
    admin.sql("DROP VIEW sandbox.feed");
    admin.sql("DROP NAMESPACE sandbox");
    admin.sql("DROP TABLE donors PURGE");
    admin.sql("DROP ROLE sandboxed");
    admin.sql("DROP USER noor");
  }

  /**
   * A worker runs the report, whose query fails if it sees a row that the view's author does not.
   */
  private static void checkReport(AcceptanceSuite suite) throws Exception {
    String path = "/api/v1/reports/donors";
    suite.admin.call("PUT", path, REPORT);
    JsonNode job = suite.awaitJob(suite.admin.call("POST", path + "/run", "{}"));
    assertThat(job.path("state").asText()).as(job.toString()).isEqualTo("SUCCEEDED");
    assertThat(suite.admin.send("DELETE", path, null).statusCode()).isEqualTo(204);
  }
}
