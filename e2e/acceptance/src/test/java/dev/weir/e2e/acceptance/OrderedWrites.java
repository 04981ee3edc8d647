package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The acceptance step for the order of statements, streamed rows and rebuilds. */
final class OrderedWrites {
  private static final String ROWS = "/api/v1/tables/default.meters/rows";

  private OrderedWrites() {}

  static void check(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql(
        "CREATE TABLE meters (id INT PRIMARY KEY, n INT, version INT) WITH (version_column = 'version', commit_interval = '1 hour')");
    admin.call("POST", ROWS + "?wait=visible", row(1, 1, 1));
    admin.call("POST", ROWS, row(1, 5, 2) + row(2, 7, 1));
    suite.cli(
        "sql",
        "BEGIN; ALTER TABLE meters ADD COLUMN m BIGINT; UPDATE meters SET m = n; ALTER TABLE meters DROP COLUMN n; ALTER TABLE meters RENAME COLUMN m TO n; COMMIT");
    admin.call("POST", ROWS, row(3, 9, 1));
    admin.sql("DELETE FROM meters WHERE id = 3");
    assertThat(admin.sql("SELECT id, n FROM meters ORDER BY id")).hasToString("[[1,5],[2,7]]");

    restore(admin);
    truncateBesideAWriter(admin);
    rebuildBesideWriters(suite);
    mergeWithoutKey(admin);
    admin.sql("DROP TABLE meters");
  }

  private static void restore(AcceptanceRestClient admin) throws Exception {
    JsonNode snapshots = admin.sql("SHOW SNAPSHOTS FROM meters");
    admin.call("POST", ROWS + "?operation=delete", row(1, 0, 99));
    admin.sql("ALTER TABLE meters DROP COLUMN n");
    admin.sql(
        "RESTORE TABLE meters TO VERSION " + snapshots.get(snapshots.size() - 1).get(0).asText());
    admin.call("POST", ROWS, row(1, 6, 3));
    admin.sql("ALTER TABLE meters SET (commit_interval = '1 second')");
    assertThat(admin.sql("SELECT id, n FROM meters ORDER BY id")).hasToString("[[1,6],[2,7]]");
  }

  /** COMMIT combines the transaction's snapshots, so later deletes reuse their sequence numbers. */
  private static void truncateBesideAWriter(AcceptanceRestClient admin) throws Exception {
    String rows = ROWS.replace("meters", "dials") + "?wait=visible";
    admin.sql(
        "CREATE TABLE dials (id INT PRIMARY KEY, n INT, version INT) WITH (version_column = 'version', commit_interval = '1 second')");
    admin.call("POST", rows + "&operation=delete", row(1, 0, 9));
    ObjectNode session = ClientTransactions.begin(admin);
    for (int id = 10; id < 15; id++) {
      ClientTransactions.run(admin, session, "INSERT INTO dials VALUES (" + id + ", 0, 1)");
    }
    ClientTransactions.run(admin, session, "TRUNCATE dials");
    admin.sql("INSERT INTO dials VALUES (2, 0, 1)");
    admin.call("POST", rows + "&operation=delete", row(3, 0, 9));
    JsonNode snapshots = admin.sql("SHOW SNAPSHOTS FROM dials");
    ClientTransactions.run(admin, session, "COMMIT");
    admin.call("POST", rows + "&operation=delete", row(2, 0, 9));
    admin.call("POST", rows, row(1, 0, 2) + row(2, 0, 2) + row(3, 0, 2));
    assertThat(admin.sql("SELECT id FROM dials")).hasToString("[[1]]");
    admin.sql(
        "RESTORE TABLE dials TO VERSION " + snapshots.get(snapshots.size() - 1).get(0).asText());
    admin.call("POST", rows, row(1, 0, 2));
    assertThat(admin.sql("SELECT id FROM dials")).hasToString("[[2]]");
    admin.sql("DROP TABLE dials");
  }

  private static void rebuildBesideWriters(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    int id = 2;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> changes =
          threads.submit(
              () -> {
                for (int i = 0; i < 3; i++) {
                  admin.sql("CREATE OR REPLACE TABLE meters PRIMARY KEY (id) AS FROM meters");
                }
                return suite.cli(
                    "sql",
                    "BEGIN; COMMENT ON TABLE meters IS 'Busy'; ALTER TABLE meters ADD COLUMN note VARCHAR; COMMIT");
              });
      while (!changes.isDone()) {
        admin.call("POST", ROWS, row(++id, 1, 1));
        admin.sql("INSERT INTO meters (id, n) VALUES (" + ++id + ", 1)");
      }
      changes.get();
    }
    admin.call("POST", ROWS + "?wait=visible", row(1, -1, 1));
    assertThat(admin.sql("SELECT count(*) FROM meters WHERE n > 0 AND note IS NULL"))
        .hasToString("[[" + id + "]]");
  }

  private static void mergeWithoutKey(AcceptanceRestClient admin) throws Exception {
    admin.sql("CREATE OR REPLACE TABLE meters (id INT, tags INT[] NOT NULL)");
    Callable<JsonNode> merge =
        () ->
            admin.sql(
                "MERGE INTO meters USING (SELECT 1 AS k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, [])");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<JsonNode> each : threads.invokeAll(List.of(merge, merge, merge))) {
        each.get();
      }
    }
    assertThat(admin.sql("SELECT id FROM meters")).hasToString("[[1]]");
    assertThatThrownBy(() -> admin.sql("UPDATE meters SET tags = NULL"))
        .hasMessageContaining("NULL_NOT_ALLOWED");
  }

  private static String row(int id, int value, int version) {
    return "{\"id\": %d, \"n\": %d, \"version\": %d}%n".formatted(id, value, version);
  }
}
