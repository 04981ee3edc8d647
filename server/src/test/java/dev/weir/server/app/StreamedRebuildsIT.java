package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests statements that replace all rows of a table while the applier commits streamed rows. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class StreamedRebuildsIT {
  private static final String DEFINITION =
      " (id INT PRIMARY KEY, version INT) WITH (version_column = 'version', commit_interval = '1 second')";
  private static final String VISIBLE = "wait=visible";
  private static final String DELETE = "wait=visible&operation=delete";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingApi admin;
  private TestingProtocol session;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    session = new TestingProtocol.Rest(admin);
  }

  /** COMMIT combines the transaction's snapshots, so later deletes reuse their sequence numbers. */
  @Test
  void shouldForgetOnlyTheTombstonesThatATruncationSaw() throws Exception {
    admin.succeed("CREATE TABLE dials" + DEFINITION);
    send("dials", DELETE, row(1, 9));
    session.run("BEGIN");
    for (int id = 10; id < 15; id++) {
      session.run("INSERT INTO dials VALUES (" + id + ", 1)");
    }
    session.run("TRUNCATE dials");
    admin.succeed("INSERT INTO dials VALUES (2, 1)");
    send("dials", DELETE, row(3, 9));
    JsonNode snapshots = admin.rows("SHOW SNAPSHOTS FROM dials");
    session.run("COMMIT");

    send("dials", DELETE, row(2, 9));
    send("dials", VISIBLE, row(1, 2) + row(2, 2) + row(3, 2));
    assertThat(admin.rows("SELECT id FROM dials")).hasToString("[[1]]");

    admin.succeed(
        "RESTORE TABLE dials TO VERSION " + snapshots.get(snapshots.size() - 1).get(0).asText());
    send("dials", VISIBLE, row(1, 2));
    assertThat(admin.rows("SELECT id FROM dials")).hasToString("[[2]]");
  }

  @Test
  void shouldLoseNoRowToARebuildOrAnAlteration() throws Exception {
    admin.succeed("CREATE TABLE meters" + DEFINITION);
    int id = 0;

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> changes = threads.submit(this::rebuildAndAlter);
      while (!changes.isDone()) {
        send("meters", "", row(++id, 1));
        admin.succeed("INSERT INTO meters (id) VALUES (" + ++id + ")");
      }
      changes.get();
    }

    send("meters", VISIBLE, row(++id, 1));
    assertThat(admin.rows("SELECT count(*) FROM meters WHERE note IS NULL"))
        .hasToString("[[" + id + "]]");
  }

  private Object rebuildAndAlter() throws Exception {
    for (int i = 0; i < 3; i++) {
      admin.succeed("CREATE OR REPLACE TABLE meters PRIMARY KEY (id) AS FROM meters");
    }
    for (String sql :
        List.of(
            "BEGIN",
            "COMMENT ON TABLE meters IS 'Busy'",
            "ALTER TABLE meters ADD COLUMN note VARCHAR")) {
      session.run(sql);
    }
    return session.run("COMMIT");
  }

  private void send(String table, String options, String rows) {
    ok(admin.post("/api/v1/tables/default." + table + "/rows?" + options, rows));
  }

  private static String row(int id, int version) {
    return "{\"id\": %d, \"version\": %d}%n".formatted(id, version);
  }
}
