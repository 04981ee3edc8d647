package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.crds.WeirResource;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.report.Report;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that statuses follow changes in the Warehouse that cause no Kubernetes event: report and
 * notebook runs, and row counts.
 */
class PolledStatusIT {
  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();

  private String namespace;
  private TestingWeb web;
  private RunningOperator operator;
  private TestingKubelet kubelet;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("polled");
    web = new TestingWeb();
    operator = new RunningOperator(controlPlane, namespace, TestingAddresses.ofWeb(web.address()));
    TestingResources.createWarehouse(client, "development", namespace);
    web.acceptAdminToken(client, namespace);
    kubelet = new TestingKubelet(client, namespace);
  }

  @AfterEach
  void stop() throws Exception {
    kubelet.close();
    operator.close();
    web.close();
  }

  @Test
  @Tag("long")
  void shouldShowAFailedRunUntilOneSucceeds() throws Exception {
    // Given
    Resource<Report> report =
        create(
            Report.class,
            """
            title: Daily
            schedule: {cron: '0 7 * * *'}
            content: {sql: SELECT 1}
            format: Csv
            recipients: [{bucket: {prefix: daily}}]
            """);
    Resource<Notebook> notebook =
        create(
            Notebook.class,
            "title: Daily\nafter: [orders]\ncells: [{name: a, type: Query, sql: SELECT 1}]");
    Eventually.holds(() -> assertThat(conditions(report)).contains("Degraded=False AsSpecified"));
    Eventually.holds(() -> assertThat(conditions(notebook)).contains("Degraded=False AsSpecified"));

    // When
    endRuns("Failed", new TextNode("no such table"));

    // Then
    for (Resource<? extends WeirResource<?, ?>> resource : List.of(report, notebook)) {
      Eventually.holds(
          () ->
              assertThat(conditions(resource))
                  .contains("Ready=True RunFailed", "Degraded=True RunFailed"));
      String kind = resource.require().getKind();
      Eventually.holds(() -> assertThat(operator.exportsFailedRun(kind, namespace, "it")).isTrue());
    }
    assertThat(report.require().getStatus().lastError()).isEqualTo("no such table");
    assertThat(report.require().getStatus().lastRunState()).isEqualTo("Failed");
    assertThat(notebook.require().getStatus().lastError()).isEqualTo("no such table");

    // When the report succeeds and the notebook is deleted
    endRuns("Succeeded", NullNode.getInstance());
    notebook.delete();

    // Then
    Eventually.holds(
        () -> {
          assertThat(conditions(report))
              .contains("Ready=True AsSpecified", "Degraded=False AsSpecified");
          assertThat(report.require().getStatus().lastError()).isNull();
          assertThat(operator.exportsFailedRun("Report", namespace, "it")).isFalse();
          assertThat(operator.exportsFailedRun("Notebook", namespace, "it")).isFalse();
        });
  }

  @Test
  void shouldExportOnlyResourcesThatAreNotReady() throws Exception {
    // Given a ready Notebook. The Warehouse never becomes ready, because it has no meta group.
    Resource<Notebook> notebook =
        create(Notebook.class, "title: Daily\ncells: [{name: a, type: Query, sql: SELECT 1}]");
    Eventually.holds(() -> assertThat(conditions(notebook)).contains("Ready=True AsSpecified"));
    Eventually.holds(
        () -> assertThat(operator.unready()).containsOnly("Warehouse local Progressing"));

    // When
    client.resources(Warehouse.class).inNamespace(namespace).withName("local").delete();

    // Then
    Eventually.holds(
        () -> assertThat(operator.unready()).singleElement().asString().startsWith("Notebook it "));
  }

  private void endRuns(String state, JsonNode error) {
    for (String collection : List.of("reports", "notebooks")) {
      String path = "/api/v1/" + collection + "/" + namespace + "~it";
      web.set(path, "/resource/status", "lastRunTime", new TextNode("2026-01-01T07:00:00Z"));
      web.set(path, "/resource/status", "lastRunState", new TextNode(state));
      web.set(path, "/resource/status", "lastError", error);
    }
    for (String kind : List.of("REPORT", "NOTEBOOK")) {
      web.set("/api/v1/owners/" + kind + "/revisions", "", namespace + "~it", new TextNode(state));
    }
  }

  @Test
  @Tag("long")
  void shouldFollowTheRowCountAndWriteNothingWhileItIsUnchanged() throws Exception {
    // Given a table that matches its spec
    String path = "/api/v1/catalog/default/it";
    Serialization.unmarshal(
            """
            uuid: u
            rows: 1
            columns: [{name: id, type: BIGINT, nullable: false}]
            primaryKey: [id]
            properties:
              write.target-file-size-bytes: '500000000'
              weir.row-group-rows: '122880'
              history.expire.max-snapshot-age-ms: '604800000'
              history.expire.min-snapshots-to-keep: '10'
              weir.managed: resource
            """,
            JsonNode.class)
        .properties()
        .forEach(field -> web.set(path, "", field.getKey(), field.getValue()));
    Resource<Table> table =
        create(
            Table.class, "columns: [{name: id, type: BIGINT, nullable: false}]\nprimaryKey: [id]");
    Eventually.holds(() -> assertThat(conditions(table)).contains("Ready=True AsSpecified"));

    // When
    web.set(path, "", "rows", new LongNode(42));
    web.set("/api/v1/owners/TABLE/revisions", "", "default.it", new TextNode("1"));

    // Then
    Eventually.holds(() -> assertThat(table.require().getStatus().rows()).isEqualTo(42));
    String version = table.require().getMetadata().getResourceVersion();
    double polls = operator.succeeded("Table");
    web.set("/api/v1/owners/TABLE/revisions", "", "default.it", new TextNode("2"));
    Eventually.holds(() -> assertThat(operator.succeeded("Table")).isGreaterThan(polls));
    assertThat(table.require().getMetadata().getResourceVersion()).isEqualTo(version);
    assertThat(web.writes()).isEmpty();
  }

  private <R extends WeirResource<?, ?>> Resource<R> create(Class<R> type, String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: it, namespace: %s}\nspec:\n%s"
            .formatted(
                type.getSimpleName(),
                namespace,
                ("warehouseRef: {name: local}\n" + spec).indent(2));
    client.resource(ResourceParser.parseOne(type, "test", yaml)).create();
    return client.resources(type).inNamespace(namespace).withName("it");
  }

  private static List<String> conditions(Resource<? extends WeirResource<?, ?>> resource) {
    return resource.require().getStatus().conditions().stream()
        .map(condition -> condition.type() + "=" + condition.status() + " " + condition.reason())
        .toList();
  }
}
