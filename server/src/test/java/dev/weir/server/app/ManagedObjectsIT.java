package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ownership of managed objects in standalone mode. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class ManagedObjectsIT {
  private static final String COLUMNS =
      "deletionPolicy: Delete, columns: [{name: id, type: BIGINT}]";
  private static final String NOTEBOOK =
      "title: Declared, cells: [{name: one, type: Query, sql: SELECT 1}]";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingApi admin;
  private final List<String> applied = new ArrayList<>();

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    send("Warehouse", "local", "profile: Development");
  }

  @AfterEach
  void deleteResources() {
    applied.reversed().forEach(path -> admin.delete(path));
  }

  @Test
  void shouldRevertManualChangesOfEveryKindAndThenWriteNothing() throws IOException {
    try (TestingPostgresDatabase postgres = TestingPostgresDatabase.create()) {
      Path secret = Files.createDirectories(node.folder().root().resolve("secrets/owned-crm"));
      Files.writeString(secret.resolve("username"), "postgres");
      Files.writeString(secret.resolve("password"), "unused");
      String connection =
          "catalogName: owned_crm, type: PostgreSQL, host: 127.0.0.1, database: %s, requireTls: false, secretRef: {name: owned-crm}, port: %d"
              .formatted(postgres.name(), postgres.port());
      apply("Connection", "crm-a", connection, "AsSpecified");
      apply("Connection", "crm-b", connection, "AlreadyOwned");
      assertThat(delete("Connection", "crm-a")).contains("default/crm-b adopts it");
      await("Connection", "crm-b", "AsSpecified");
      apply("Table", "owned", COLUMNS, "AsSpecified");
      apply(
          "Table",
          "ownedsum",
          "deletionPolicy: Delete, dynamic: {query: FROM owned, targetLag: 1 hour}",
          "AsSpecified");
      apply(
          "Stream",
          "owned",
          "suspend: true, bucket: {prefix: owned, table: default.owned}",
          "SuspendedByUser");
      apply("Model", "owned", "title: Declared, table: default.owned", "AsSpecified");
      apply("Notebook", "owned", NOTEBOOK, "AsSpecified");
      apply(
          "Report",
          "owned",
          "title: Declared, suspend: true, schedule: {cron: '0 7 * * *'}, content: {sql: SELECT 1}, format: Csv, recipients: [{bucket: {prefix: reports/owned}}]",
          "AsSpecified");
      List<String> before = definitions();

      for (String sql :
          List.of(
              "DROP CONNECTION owned_crm",
              "DROP STREAM owned",
              "ALTER TABLE OWNED SET (row_group_rows = 4096)",
              "ALTER DYNAMIC TABLE ownedsum SUSPEND")) {
        assertThat(admin.succeed(sql).path("warnings").toString())
            .as(sql)
            .contains("is managed by the resource");
      }
      for (String kind : List.of("models", "notebooks", "reports")) {
        assertThat(admin.delete("/api/v1/" + kind + "/owned").headers().allValues("Warning"))
            .singleElement()
            .asString()
            .contains("default/owned");
      }

      TestingAccess.await("the reverts", () -> definitions().equals(before));
      JsonNode revision = get("owners/TABLE/revisions").path("default.owned");
      apply("Table", "owned", COLUMNS + ", tableName: owned", "AsSpecified");
      assertThat(get("owners/TABLE/revisions").get("default.owned")).isEqualTo(revision);
    }
  }

  private List<String> definitions() {
    return List.of(
        "connection " + admin.rows("SHOW CONNECTIONS").toString().contains("owned_crm"),
        "streams " + admin.rows("SHOW STREAMS LIKE 'owned'").size(),
        get("catalog/default/owned").at("/properties/weir.row-group-rows").asText(),
        get("catalog/default/ownedsum").at("/dynamic/suspended").asText(),
        get("models/owned").at("/resource/metadata/uid").asText(),
        get("notebooks/owned").at("/resource/metadata/uid").asText(),
        get("reports/owned").at("/resource/metadata/uid").asText());
  }

  @Test
  void shouldNotReplaceARenamedOrPurgedTableUntilItsResourceIsReplaced() {
    apply("Table", "strayed", COLUMNS, "AsSpecified");
    admin.succeed("ALTER TABLE strayed RENAME TO strayed_away");
    apply("Table", "strayed", COLUMNS, "was renamed to default.strayed_away");
    admin.succeed("DROP TABLE strayed_away PURGE");
    apply("Table", "strayed", COLUMNS, "cannot be undropped");
    assertThat(admin.get("/api/v1/catalog/default/strayed").statusCode()).isEqualTo(404);

    delete("Table", "strayed");
    apply("Table", "strayed", COLUMNS, "0 rows");
  }

  @Test
  void shouldLeaveAPrunedTableDroppedIfItCannotTakeTheNewSpec() {
    apply("Table", "rekeyed", COLUMNS, "AsSpecified");
    admin.succeed("INSERT INTO rekeyed VALUES (1), (1)");
    delete("Table", "rekeyed");

    apply("Table", "rekeyed", COLUMNS + ", primaryKey: [id]", "0 rows");

    assertThat(admin.rows("SHOW DROPPED TABLES LIKE 'rekeyed'")).hasSize(1);
  }

  @Test
  void shouldRecoverAManuallyDroppedTableForAnOutdatedSpec() {
    apply("Table", "outdated", COLUMNS.replace("Delete", "Retain"), "AsSpecified");
    admin.succeed("ALTER TABLE outdated ADD COLUMN extra BIGINT");
    admin.succeed("INSERT INTO outdated VALUES (1, 2)");
    admin.succeed("DROP TABLE outdated");
    delete("Table", "outdated");

    apply("Table", "outdated", COLUMNS, "IncompatibleChange");

    assertThat(admin.rows("FROM outdated")).hasToString("[[1,2]]");
  }

  @Test
  void shouldNeitherReplaceNorDeleteTheNamesakeOfPrunedContent() {
    apply("Notebook", "reused", NOTEBOOK, "AsSpecified");
    ObjectNode namesake = (ObjectNode) get("notebooks/reused").path("resource");
    namesake.putObject("metadata").put("name", "reused");
    delete("Notebook", "reused");
    put("notebooks/reused", "application/json", namesake.toString());

    apply("Notebook", "reused", NOTEBOOK, "is in the trash");

    assertThat(delete("Notebook", "reused")).contains("was kept");
    assertThat(admin.delete("/api/v1/notebooks/reused").statusCode()).isEqualTo(204);
  }

  @Test
  void shouldKeepAStreamThatTheResourceNeverApplied() {
    admin.succeed(
        "CREATE STREAM handmade AS '{\"suspend\": true, \"bucket\": {\"prefix\": \"handmade\", \"table\": \"a.b\"}}'");
    apply("Stream", "handmade", "bucket: {prefix: warehouse/x, table: a.b}", "InvalidSpec");

    assertThat(delete("Stream", "handmade")).contains("never applied");

    admin.succeed("DROP STREAM handmade");
  }

  @Test
  void shouldKeepATableThatTheResourceNeverApplied() {
    admin.succeed("CREATE TABLE handmade AS SELECT 'x' AS word");
    apply("Table", "handmade", COLUMNS, "IncompatibleChange");

    assertThat(delete("Table", "handmade")).contains("never applied");

    assertThat(admin.succeed("DROP TABLE handmade").path("warnings")).isEmpty();
  }

  /** Earlier releases recorded no owner, and a backup can name one in another namespace. */
  @ParameterizedTest
  @CsvSource({"'', senior, junior", "source/junior, junior, senior", "source/gone, senior, junior"})
  void shouldElectAnOwnerIfTheRecordedOneDoesNotExist(String recorded, String owner, String other) {
    apply("WarehouseRole", "senior", "roleName: contested", "AsSpecified");
    apply("WarehouseRole", "junior", "roleName: contested", "AlreadyOwned");
    ObjectNode record = (ObjectNode) get("owners/ROLE?object=contested");
    put("owners", "application/json", record.put("owner", recorded).toString());

    apply(
        "WarehouseRole",
        other,
        "roleName: contested, members: [other]",
        "WarehouseRole default/" + owner);
    apply("WarehouseRole", owner, "roleName: contested, members: [owner]", "AsSpecified");

    assertThat(get("roles/contested").path("members")).hasToString("[\"owner\"]");
  }

  @Test
  void shouldMakePrunedContentEditableWhenAUserRestoresIt() {
    apply("Notebook", "rescued", NOTEBOOK, "AsSpecified");
    delete("Notebook", "rescued");
    String id = get("trash").at("/items/0/id").asText();

    TestingAccess.ok(
        TestingApi.send(
            admin.request("/api/v1/trash/" + id + "/restore").POST(BodyPublishers.noBody())));

    assertThat(get("notebooks/rescued").path("editable").asBoolean()).isTrue();
    assertThat(admin.delete("/api/v1/notebooks/rescued").headers().allValues("Warning")).isEmpty();
  }

  @Test
  void shouldKeepRowsAndPoliciesWhenAResourceIsRenamedOrDuplicated() {
    String role =
        "roleName: renamed, grants: [{object: default.renamed, privileges: [Select], rowFilter: '%s'}]";
    apply("Table", "renamed-old", COLUMNS + ", tableName: renamed", "AsSpecified");
    apply("WarehouseRole", "renamed-old", role.formatted("id = 1"), "AsSpecified");
    admin.succeed("INSERT INTO renamed VALUES (1), (2), (3)");
    JsonNode policy = get("roles/renamed");

    apply("Table", "renamed-new", COLUMNS + ", tableName: renamed", "AlreadyOwned");
    apply("Table", "renamed-copy", COLUMNS + ", tableName: renamed", "default/renamed-old");
    apply("WarehouseRole", "renamed-new", role.formatted("id = 1"), "AlreadyOwned");
    apply("WarehouseRole", "renamed-copy", role.formatted("true"), "default/renamed-old");
    for (String kind : List.of("Table", "WarehouseRole")) {
      delete(kind, "renamed-copy");
      delete(kind, "renamed-old");
      await(kind, "renamed-new", "AsSpecified");
    }

    assertThat(admin.rows("SELECT count(*) FROM renamed")).hasToString("[[3]]");
    assertThat(get("roles/renamed")).as("the role and its version").isEqualTo(policy);
  }

  @Test
  void shouldRecoverADashboardAndATableAfterManualChangesAndAPrune() {
    String dashboard = "title: Declared, charts: [{name: one, type: Table, sql: SELECT 1}]";
    apply("Dashboard", "mended", dashboard, "AsSpecified");
    apply("Table", "mended", COLUMNS, "AsSpecified");
    apply("WarehouseRole", "mended", "members: []", "AsSpecified");
    admin.succeed("INSERT INTO mended VALUES (1)");
    put("favourites/dashboard/mended", "application/json", "");

    ObjectNode edited = (ObjectNode) get("dashboards/mended").path("resource");
    edited.withObject("/spec").put("title", "By hand").put("visibility", "Private");
    put("dashboards/mended", "application/json", edited.toString());
    for (String sql : List.of("GRANT SELECT ON mended TO ROLE mended", "DROP TABLE mended")) {
      assertThat(admin.succeed(sql).path("warnings").toString()).contains("default/mended");
    }

    TestingAccess.await(
        "the reverts",
        () ->
            get("dashboards/mended").at("/resource/spec/title").asText().equals("Declared")
                && get("roles/mended").path("grants").isEmpty());
    await("Table", "mended", "TableMissing");
    admin.succeed("UNDROP TABLE mended");
    apply("Table", "mended", COLUMNS, "AsSpecified");
    JsonNode versions = get("dashboards/mended/versions");

    delete("Dashboard", "mended");
    delete("Table", "mended");
    assertThat(admin.get("/api/v1/dashboards/mended").statusCode()).isEqualTo(404);
    assertThat(admin.rows("SHOW DROPPED TABLES LIKE 'mended'")).hasSize(1);
    apply("Dashboard", "mended", dashboard, "AsSpecified");
    apply("Table", "mended", COLUMNS, "AsSpecified");

    assertThat(get("dashboards/mended/versions")).hasSize(3).isEqualTo(versions);
    assertThat(get("dashboards/mended").path("favourite").asBoolean()).isTrue();
    assertThat(admin.rows("FROM mended")).hasToString("[[1]]");
  }

  @Test
  void shouldReportAClosedTableAndAnExhaustedBudgetInTheStatusOfARole() {
    String masked =
        "grants: [{object: default.patients, privileges: [Select], columnMasks: {tel: 'NULL'}}]";
    admin.succeed("CREATE TABLE patients AS SELECT 'a' AS tel");
    apply("WarehouseRole", "nurses", masked + ", budget: {podHours: 0}", "BudgetAlert");

    admin.succeed("CREATE OR REPLACE TABLE patients AS SELECT tel AS phone FROM patients");
    await("WarehouseRole", "nurses", "TableClosed");
    apply("WarehouseRole", "nurses", masked.replace("tel", "phone"), "AsSpecified");

    assertThat(admin.get("/api/v1/budgets/nurses").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldPassEveryKafkaSettingToTheStream() {
    admin.succeed("CREATE TABLE topic_orders (id BIGINT PRIMARY KEY)");

    apply(
        "Stream",
        "topic-orders",
        """
        suspend: true, kafka: {bootstrapServers: ['localhost:9093'], topic: orders,
          table: default.topic_orders, format: Debezium, unknownFields: Ignore,
          maxRejectedPercent: 10, repaired: first-repair,
          schemaRegistry: {url: 'https://localhost/registry'},
          sasl: {mechanism: OAUTHBEARER, secretRef: {name: topic-reader},
            oauth: {tokenUrl: 'https://localhost/token', extensions: {logicalCluster: shop}}}}""",
        "SuspendedByUser");

    assertThat(admin.rows("SHOW STREAMS LIKE 'topic-orders'").toString())
        .contains("localhost/registry", "localhost/token", "logicalCluster", "OAUTHBEARER")
        .contains("Ignore", "maxRejectedPercent", "first-repair");
  }

  private void apply(String kind, String name, String spec, String expected) {
    send(kind, name, "warehouseRef: {name: local}, " + spec);
    applied.add("/api/v1/resources/" + kind + "/" + name);
    await(kind, name, expected);
  }

  private void send(String kind, String name, String spec) {
    put(
        "resources",
        "application/yaml",
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}"
            .formatted(kind, name, spec));
  }

  private void await(String kind, String name, String text) {
    TestingAccess.await(
        kind + " " + name + ": " + text,
        () -> {
          JsonNode resource = get("resources/" + kind + "/" + name);
          return !resource.path("phase").asText().equals("Pending")
              && resource.path("status").toString().contains(text);
        });
  }

  private String delete(String kind, String name) {
    return admin.delete("/api/v1/resources/" + kind + "/" + name).body();
  }

  private void put(String path, String type, String body) {
    var response =
        TestingApi.send(
            admin
                .request("/api/v1/" + path)
                .header("Content-Type", type)
                .PUT(BodyPublishers.ofString(body)));
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
  }

  private JsonNode get(String path) {
    return TestingApi.json(admin.get("/api/v1/" + path));
  }
}
