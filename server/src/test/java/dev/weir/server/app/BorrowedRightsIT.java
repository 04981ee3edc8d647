package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.SECRET;
import static dev.weir.server.app.TestingAccess.cell;
import static dev.weir.server.app.TestingAccess.ok;
import static dev.weir.server.app.TestingAccess.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingSchedule;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.ViewBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that notebooks, reports and guest links are limited by everyone who defined them. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class BorrowedRightsIT {
  private static final String MASK = "70707";
  private static final String BUCKET = "\"bucket\": {\"prefix\": \"reports/#\"}";
  private static final String SHARED =
      """
    "grants": [{"role": "#", "privileges": ["Select"]}, {"role": "#editor", "privileges": ["Update"]}],""";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;

  private TestingAccess access;

  private TestingApi editor;

  /** Adds an editor to whom the secret is masked. The fixture's own role reads it. */
  private void setUp(String name) {
    access =
        new TestingAccess(
            name,
            new TestingApi(base, node.adminToken()),
            meta,
            node.metadata().coordination().jobs());
    editor = access.admin.asNewUser(name + "editor", meta);
    access.sql("CREATE NAMESPACE #_lab", "GRANT SELECT ON NAMESPACE #_lab TO ROLE #");
    ok(
        access.tryPut(
            access.admin,
            "/api/v1/roles/#editor",
            """
    {"members": ["#editor"], "grants": [
      {"object": "default.#", "privileges": ["Select"], "columnMasks": {"person": "'70707'"}},
      {"object": "#_lab", "privileges": ["Select", "Create", "Alter", "Drop"]}]}"""));
  }

  private String runNotebook() {
    assertThat(access.runNotebook("#").path("state").asText()).isEqualTo("SUCCEEDED");
    return ok(access.admin.get(access.named("/api/v1/notebooks/#/run")))
        .at("/cells/0/rows/0/0")
        .asText();
  }

  private static String value(TestingApi api, String dashboard, String chart) {
    return ok(api.post(dashboard + "/charts/" + chart + "/data", "{}")).at("/rows/0/0").asText();
  }

  private static String chart(String sql) {
    return "\"charts\": [{\"name\": \"c\", \"type\": \"Table\", \"sql\": \"" + sql + "\"}]";
  }

  /** The report fails if it casts the secret instead of its mask. */
  private void assertSent(String report) {
    JsonNode job = access.runReport(report);
    assertThat(job.path("state").asText()).as(job.toString()).isEqualTo("SUCCEEDED");
    assertThat(ok(access.admin.get(report)).at("/runs/0/message").asText()).isEmpty();
  }

  @Test
  void shouldLimitEveryKindOfWorkToTheAuthorOfAView() {
    setUp("indirect");
    access.sql("CREATE VIEW #_lab.v AS SELECT '1' AS person");
    String cast = "\"sql\": \"SELECT person::INT AS n FROM #_lab.v\"";
    access.put(access.admin, "Notebook", "#", cell("FROM #_lab.v"));
    String report =
        access.put(
            access.admin,
            "Report",
            "#",
            "\"condition\": {\"operator\": \"Above\", \"threshold\": 0, "
                + cast
                + "}, "
                + report(cast, BUCKET));
    String dashboard = access.put(access.admin, "Dashboard", "#", SHARED + chart("FROM #_lab.v"));
    TestingApi guest = access.guest(access.admin, dashboard);

    editor.succeed(access.named("CREATE OR REPLACE VIEW #_lab.v AS SELECT person FROM #"));

    assertThat(value(access.user, dashboard, "c")).isEqualTo(SECRET);
    assertThat(value(guest, dashboard, "c")).isEqualTo(MASK);
    assertThat(runNotebook()).isEqualTo(MASK);
    assertSent(report);

    access.put(editor, "Dashboard", "#", SHARED + chart("SELECT person FROM #"));
    assertThat(value(guest, dashboard, "c")).isEqualTo(MASK);
  }

  @Test
  void shouldLimitOnlyTheChartsOfAModelToItsAuthor() {
    setUp("shaped");
    access.put(
        editor,
        "Model",
        "#",
        "\"table\": \"#\", \"columns\": [{\"name\": \"n\", \"expression\": \"CAST(person AS INT)\"}]");
    String dashboard =
        access.put(
            access.admin,
            "Dashboard",
            "#",
            SHARED
                + """
    "filters": [{"name": "f", "type": "Values", "targets": [{"model": "#", "column": "person"}]}],
    "charts": [
      {"name": "model", "type": "Table", "structuredQuery": {"model": "#", "dimensions": [{"field": "n"}]}},
      {"name": "sql", "type": "Table", "sql": "SELECT person, replace(person, 'Zebulon', '1')::TINYINT AS n FROM #"}]""");
    TestingApi guest = access.guest(access.admin, dashboard);

    assertThat(value(guest, dashboard, "model")).isEqualTo(MASK);
    assertThat(value(guest, dashboard, "sql")).isEqualTo(SECRET);
    assertThat(ok(guest.get(dashboard + "/filters/f/options")).toString())
        .contains(MASK)
        .doesNotContain(SECRET);
    assertSent(
        access.put(
            access.admin,
            "Report",
            "#",
            report("\"dashboardRef\": {\"name\": \"#\"}", BUCKET).replace("Csv", "Excel")));
  }

  @Test
  void shouldNotWidenPermissionsWithASchedule() {
    setUp("rescheduled");
    String cells = SHARED + cell("SELECT person::INT AS n FROM #");
    String spec = report("\"notebookRef\": {\"name\": \"#\"}", BUCKET).replace("Csv", "Excel");
    access.put(access.admin, "Notebook", "#", SHARED + cell("SELECT 1"));
    access.put(access.admin, "Report", "#", spec);
    access.put(editor, "Notebook", "#", cells);

    access.put(
        access.admin,
        "Notebook",
        "#",
        "\"schedule\": {\"cron\": \"" + TestingSchedule.CRON + "\"}, " + cells);
    String report = access.put(access.admin, "Report", "#", spec.replace("0 7", "0 8"));

    assertThat(runNotebook()).isEqualTo(MASK);
    assertSent(report);
  }

  @Test
  void shouldNotWidenPermissionsWithAnOptionOrARecipient() {
    setUp("restyled");
    String charts = SHARED + chart("SELECT person FROM #");
    String dashboard = access.put(editor, "Dashboard", "#", charts);
    String spec = report("\"sql\": \"SELECT person::INT AS n FROM #\"", BUCKET);
    access.put(editor, "Report", "#", spec);

    access.put(
        access.admin,
        "Dashboard",
        "#",
        charts.replace("\"type\"", "\"subtitle\": \"S\", \"type\""));

    assertThat(value(access.guest(access.admin, dashboard), dashboard, "c")).isEqualTo(MASK);
    assertSent(access.put(access.admin, "Report", "#", spec.replace("reports/#", "reports/#2")));
  }

  @Test
  void shouldRetainTheAuthorOfAnotherCellUntilATakeover() {
    setUp("coauthored");
    String cells =
        SHARED
            + """
    "cells": [{"name": "a", "type": "Query", "sql": "SELECT person FROM #"},
              {"name": "b", "type": "Query", "sql": "SELECT 0"}]""";
    String path = access.put(editor, "Notebook", "#", cells);
    access.put(access.admin, "Notebook", "#", cells.replace('0', '1'));
    assertThat(runNotebook()).isEqualTo(MASK);

    String declared =
        access
            .resource("Notebook", "#", cells)
            .replace(
                "\"metadata\": {",
                "\"metadata\": {\"annotations\": {\"weir.dev/managed-by\": \"resource\"}, ");
    ok(access.tryPut(access.admin, path, declared));
    assertThat(runNotebook()).isEqualTo(SECRET);

    access.put(editor, "Notebook", "#", cells.replace('0', '2'));
    assertThat(runNotebook()).isEqualTo(MASK);

    access.sql("DROP USER #editor");
    access.put(access.admin, "Notebook", "#", cells.replace('0', '3'));
    assertThat(runNotebook()).isEqualTo(SECRET);
  }

  @Test
  void shouldFailAReportUntilTheDashboardOfADroppedAuthorIsTakenOver() {
    setUp("orphaned");
    access.put(editor, "Dashboard", "#", SHARED + chart("SELECT person FROM #"));
    String spec = report("\"dashboardRef\": {\"name\": \"#\"}, \"chart\": \"c\"", BUCKET);
    String report = access.put(access.admin, "Report", "#", spec);

    access.sql("DROP USER #editor");

    assertThat(access.runReport(report).toString())
        .contains("FAILED", "orphanededitor, who is no longer a user", "a query of the dashboard");
    access.put(access.admin, "Dashboard", "#", SHARED + chart("SELECT id, person FROM #"));
    assertSent(report);
  }

  @Test
  void shouldRecordTheAuthorOfAViewFromAnIcebergClient() throws IOException {
    setUp("restful");
    access.put(access.admin, "Notebook", "#", cell("FROM #_lab.v"));
    TableIdentifier name = TableIdentifier.of("restful_lab", "v");
    try (RESTCatalog catalog = new RESTCatalog()) {
      catalog.initialize(
          "weir",
          Map.of(
              "uri",
              base.resolve("/iceberg").toString(),
              "token",
              editor.token(),
              "io-impl",
              InMemoryFileIO.class.getName()));
      forged(catalog, name).create();
      assertThat(runNotebook()).isEqualTo(MASK);
      assertThatThrownBy(
              () ->
                  catalog.loadView(name).updateProperties().remove(ViewAuthors.DEFINED_BY).commit())
          .isInstanceOf(ForbiddenException.class);

      access.sql("CREATE OR REPLACE VIEW #_lab.v AS SELECT max(person) AS person FROM #");
      assertThat(runNotebook()).isEqualTo(SECRET);
      forged(catalog, name).replace();
      assertThat(runNotebook()).isEqualTo(MASK);

      access.sql("DROP VIEW #_lab.v", "CREATE VIEW #_lab.other AS SELECT person FROM #");
      catalog.renameView(TableIdentifier.of("restful_lab", "other"), name);
      assertThat(runNotebook()).isEqualTo(MASK);
    }
  }

  private static ViewBuilder forged(RESTCatalog catalog, TableIdentifier name) {
    return catalog
        .buildView(name)
        .withSchema(new Schema(Types.NestedField.optional(1, "person", Types.StringType.get())))
        .withDefaultNamespace(Namespace.of("default"))
        .withQuery("duckdb", "SELECT person FROM restful")
        .withProperty(ViewAuthors.DEFINED_BY, "admin");
  }
}
