package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/** The acceptance step for files that no snapshot refers to. */
final class OrphanFiles {
  private OrphanFiles() {}

  static void vacuum(AcceptanceSuite suite, String adminToken) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    String table = "/iceberg/v1/namespaces/default/tables/swept";
    admin.sql("CREATE TABLE swept PRIMARY KEY (id) AS SELECT 1 AS id");
    admin.sql(
        "ALTER TABLE swept SET ('write.metadata.delete-after-commit.enabled' = 'true',"
            + " 'write.metadata.previous-versions-max' = '1')");
    try (AcceptanceRestClient catalog =
        AcceptanceRestClient.at(suite.target.catalog(), adminToken)) {
      String first = catalog.call("GET", table, null).at("/metadata/current-snapshot-id").asText();
      admin.sql("TRUNCATE swept");
      // An Iceberg client expires the first snapshot and leaves its files behind.
      catalog.call(
          "POST",
          table,
          """
          {"requirements": [], "updates": [{"action": "remove-snapshots", "snapshot-ids": [%s]}]}"""
              .formatted(first));
    }
    admin.sql("INSERT INTO swept VALUES (2)");

    JsonNode result = admin.sql("VACUUM TABLE swept RETAIN 0 HOURS FORCE");

    assertThat(result.at("/0/1").asInt()).as("data file, manifest and manifest list").isEqualTo(3);
    assertThat(admin.sql("FROM swept")).hasToString("[[2]]");
  }
}
