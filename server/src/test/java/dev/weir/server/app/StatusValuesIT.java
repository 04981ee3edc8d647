package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.SECRET;
import static dev.weir.server.app.TestingAccess.cell;
import static dev.weir.server.app.TestingAccess.ok;
import static dev.weir.server.app.TestingAccess.report;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.storage.PutCondition;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a status has no row values, and that it leads to the full message. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class StatusValuesIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;

  private TestingAccess access;

  private final List<String> applied = new ArrayList<>();

  private void setUp(String name) {
    access =
        new TestingAccess(
            name,
            new TestingApi(base, node.adminToken()),
            meta,
            node.metadata().coordination().jobs());
    send(
        "{apiVersion: weir.dev/v1alpha1, kind: Warehouse, metadata: {name: local}, spec: {profile: Development}}");
  }

  @AfterEach
  void deleteResources() {
    applied.forEach(access.admin::delete);
  }

  private void send(String yaml) {
    ok(
        TestingApi.send(
            access
                .admin
                .request("/api/v1/resources")
                .header("Content-Type", "application/yaml")
                .PUT(BodyPublishers.ofString("---\n" + access.named(yaml)))));
  }

  private void apply(String kind, String name, String spec) {
    send(
        "{apiVersion: weir.dev/v1alpha1, kind: %s, metadata: {name: %s}, spec: {warehouseRef: {name: local}, %s}}"
            .formatted(kind, name, spec));
    applied.add(access.named("/api/v1/resources/" + kind.toLowerCase(Locale.ROOT) + "/" + name));
    TestingAccess.await(name, () -> status().contains("\"Ready\""));
  }

  private String status() {
    return ok(access.admin.get(applied.getLast())).path("status").toString();
  }

  /** Checks the status of the last resource, and follows its link if it has one. */
  private void assertHidden(String expected) {
    TestingAccess.await(
        applied.getLast(), () -> status().matches(".*(may quote rows|\"lastError\").*"));
    assertThat(status()).contains(expected).doesNotContain(SECRET);
    Matcher link = Pattern.compile("GET (/api/[\\w/-]+)").matcher(status());
    if (link.find()) {
      assertThat(access.admin.get(link.group(1)).body()).contains(SECRET);
    }
  }

  @Test
  void shouldHideTheErrorsOfRuns() {
    setUp("quotedruns");
    String cast = "SELECT person::INT AS n FROM #";
    String bucket = "bucket: {prefix: reports/#}";
    apply("Notebook", "#", "title: T, schedule: {cron: '0 7 1 1 *'}, " + cell(cast));
    access.runNotebook("#");
    assertHidden("VALUE_ERROR");

    apply(
        "Report",
        "#",
        "title: T, condition: {operator: 'Above', threshold: 0, sql: '"
            + cast
            + "'}, "
            + report("sql: SELECT 1", bucket).replace("true", "false"));
    access.runReport(access.named("/api/v1/reports/#"));
    assertHidden("VALUE_ERROR");
  }

  @Test
  void shouldNotKeepTheProblemOfANotebookThatPrecededItsTable() {
    setUp("earlynotebook");
    String stored = access.named("/api/v1/notebooks/#");
    apply("Notebook", "#", "title: T, schedule: {cron: '0 7 1 1 *'}, " + cell("FROM #_late"));
    assertThat(status()).doesNotContain("RunFailed");
    assertThat(access.admin.get(stored).body()).contains("lastError");

    access.sql("CREATE TABLE #_late (id INT)");
    access.runNotebook("#");

    assertThat(status()).contains("Succeeded").doesNotContain("RunFailed", "lastError");
    assertThat(access.admin.get(stored).body()).doesNotContain("lastError");
  }

  @Test
  void shouldDegradeADashboardWhileItsColumnIsMissing() {
    setUp("brokenchart");
    String spec = "title: T, charts: [{name: c, type: Table, sql: 'SELECT n FROM #_t'}]";
    access.sql("CREATE TABLE #_t (id INT, n INT)");
    apply("Dashboard", "#", spec);
    assertThat(status()).doesNotContain("QueryInvalid");

    access.sql("ALTER TABLE #_t RENAME COLUMN n TO m");
    apply("Dashboard", "#", spec);
    TestingAccess.await("the failure", () -> status().contains("QueryInvalid"));
    assertThat(status()).contains("spec.charts[0].sql");

    access.sql("ALTER TABLE #_t RENAME COLUMN m TO n");
    TestingAccess.await("the recovery", () -> !status().contains("QueryInvalid"));
  }

  @Test
  void shouldHideTheErrorsOfTables() throws IOException {
    setUp("quotedtables");
    apply("Table", "#1", "dynamic: {targetLag: 1 day, query: 'SELECT person::INT AS n FROM #'}");
    assertHidden("VALUE_ERROR");

    apply("Table", "#2", "dynamic: {targetLag: 1 day, query: 'SELECT persn FROM #'}");
    assertHidden("persn");

    byte[] rows = ("n\n1\n" + SECRET + "\n").getBytes(StandardCharsets.UTF_8);
    var unused = node.store().put("quoted/a.csv", rows, PutCondition.NONE);
    apply(
        "Table", "#3", "columns: [{name: n, type: INT}], load: [{source: 'bucket:quoted/a.csv'}]");
    assertHidden("line 3");

    apply(
        "Stream",
        "#",
        "bucket: {prefix: quoted, table: default.#3, format: Csv, pollIntervalSeconds: 1}");
    assertHidden("line 3");
    assertThat(access.admin.rows("SHOW STREAMS").toString()).contains(SECRET);
  }

  @Test
  void shouldHideTheErrorsOfChecksThatReadRows() {
    setUp("quotedchecks");
    apply(
        "Dashboard",
        "#",
        "title: T, charts: [{name: c, type: Table, sql: 'SELECT zebulo FROM (PIVOT # ON person USING sum(pay))'}]");
    assertHidden("/check");

    access.sql("CREATE VIEW #_keys AS SELECT person::INT AS id FROM #");
    apply(
        "Model",
        "#",
        "title: T, table: #, joins: [{name: k, table: #_keys, keys: [{field: id, column: id}]}]");
    assertHidden("VALUE_ERROR");
  }
}
