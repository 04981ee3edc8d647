package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;

/** The acceptance step for files that no snapshot refers to. */
final class OrphanFiles {
  private OrphanFiles() {}

  static void vacuum(AcceptanceSuite suite, String adminToken) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE TABLE swept PRIMARY KEY (id) AS SELECT 1 AS id");
    admin.sql(
        "ALTER TABLE swept SET ('write.metadata.delete-after-commit.enabled' = 'true',"
            + " 'write.metadata.previous-versions-max' = '1')");
    expireAfter("TRUNCATE swept", "default/tables/swept", suite, adminToken);
    admin.sql("INSERT INTO swept VALUES (2)");

    JsonNode result = admin.sql("VACUUM TABLE swept RETAIN 0 HOURS FORCE");

    assertThat(result.at("/0/1").asInt()).as("data file, manifest and manifest list").isEqualTo(3);
    assertThat(admin.sql("FROM swept")).hasToString("[[2]]");
  }

  /** Only counts the files, because deleting recent ones could corrupt the suite's other tables. */
  static void findRemainsOfAPurge(AcceptanceSuite suite, String adminToken) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE SCHEMA purged");
    admin.sql("CREATE TABLE purged.items AS SELECT 1 AS id");
    expireAfter("INSERT INTO purged.items VALUES (2)", "purged/tables/items", suite, adminToken);

    admin.sql("DROP TABLE purged.items PURGE");

    Eventually.holds(
        () ->
            assertThat(admin.sql("VACUUM WAREHOUSE RETAIN 0 HOURS FORCE DRY RUN").toString())
                .as("the expired manifest list")
                .contains("[\"purged.*\",1,"));
    admin.sql("DROP SCHEMA purged");
  }

  /** Runs a statement, and expires the snapshot that preceded it. */
  private static void expireAfter(String sql, String path, AcceptanceSuite suite, String adminToken)
      throws Exception {
    String table = "/iceberg/v1/namespaces/" + path;
    try (AcceptanceRestClient catalog =
        AcceptanceRestClient.at(suite.target.catalog(), adminToken)) {
      String first = catalog.call("GET", table, null).at("/metadata/current-snapshot-id").asText();
      suite.admin.sql(sql);
      // An Iceberg client expires the first snapshot and leaves its files behind.
      catalog.call(
          "POST",
          table,
          """
          {"requirements": [], "updates": [{"action": "remove-snapshots", "snapshot-ids": [%s]}]}"""
              .formatted(first));
    }
  }
}
