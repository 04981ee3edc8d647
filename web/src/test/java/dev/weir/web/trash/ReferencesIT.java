package dev.weir.web.trash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.WebNode;
import dev.weir.web.api.content.TrashItem;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that references stay with an object when another takes its name. Only ada is an
 * administrator.
 */
class ReferencesIT {
  private static final OptionalLong ANY = OptionalLong.empty();
  private static final TestingWebWarehouse WAREHOUSE = new TestingWebWarehouse();
  private static WebNode node;
  private static WebNode.Ports ports;

  private final Caller ada = WAREHOUSE.ada();
  private final Caller bob = WAREHOUSE.bob();

  @BeforeAll
  static void start(@TempDir Path folder) {
    ports = WAREHOUSE.ports(folder);
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), ports);
  }

  @AfterAll
  static void stop() {
    node.close();
    WAREHOUSE.close();
  }

  @Test
  void shouldFailAReportUntilItsOwnNotebookIsRestored() {
    // Given
    putNotebook(bob, "notes", false);
    putReport(bob, "own", "notes", false);
    putReport(ada, "foreign", "notes", false);

    // When
    TrashItem notebook = trash(bob, ContentKind.NOTEBOOK, "notes");
    putNotebook(bob, "notes", false);

    // Then saving the report again does not adopt the new notebook either
    assertThat(notebook.warning()).endsWith(": 'own', 1 report of another user.");
    assertThat(notebookOf("own")).isNull();
    assertThat(node.content().reports().service().read(bob, "own").contentError())
        .contains("in the trash");
    assertThatThrownBy(() -> node.content().reports().service().file(ada, "foreign"))
        .hasMessage("The notebook 'notes' of this report is in the trash.");
    assertThatThrownBy(() -> putReport(bob, "own", "notes", false))
        .hasMessageContaining("in the trash");

    // When the notebook is restored while one of the reports is in the trash
    TrashItem report = trash(ada, ContentKind.REPORT, "foreign");
    node.library().trash().restore(bob, notebook.id());
    node.library().trash().restore(ada, report.id());

    // Then
    for (String slug : List.of("own", "foreign")) {
      assertThat(notebookOf(slug)).isEqualTo("notes-restored");
      assertThat(
              node.content()
                  .reports()
                  .service()
                  .read(ada, slug)
                  .resource()
                  .at("/spec/content/notebookRef/name")
                  .asText())
          .isEqualTo("notes-restored");
    }
    assertThat(trash(bob, ContentKind.NOTEBOOK, "notes").warning()).isNull();
  }

  @Test
  void shouldFollowANameOnlyToDeclaredContentOrContentOfTheSameOwner() {
    // A user's own annotation does not make a notebook declared.
    putNotebook(bob, "plan", true);
    assertThatThrownBy(() -> putReport(ada, "weekly", "plan", true))
        .hasMessageContaining("belongs to another user and is not declared");
    putNotebook(ada, "plan", true);
    putReport(ada, "weekly", "plan", true);

    node.content().notebooks().delete(ada, "plan");
    putNotebook(bob, "plan", false);
    assertThat(notebookOf("weekly")).isNull();

    node.content().notebooks().delete(bob, "plan");
    putNotebook(ada, "plan", false);
    assertThat(notebookOf("weekly")).isEqualTo("plan");

    node.library()
        .sharing()
        .put(ada, "notebook", "plan", new SharingRequest(Visibility.PRIVATE, List.of()));
    assertThat(notebookOf("weekly")).isNull();
  }

  @Test
  void shouldNotBindADeclaredReportToAPrivateNotebook() {
    putNotebook(ada, "diary", false);
    putReport(ada, "bound", "diary", true);
    share("diary", Visibility.PRIVATE);

    assertThatThrownBy(() -> putReport(ada, "unbound", "diary", true))
        .hasMessageContaining("is private and is not declared");
    putReport(ada, "bound", "diary", true);
    assertThat(notebookOf("bound")).isEqualTo("diary");
  }

  @Test
  void shouldNotDeclareAUsersNotebookWhenAnAdministratorEditsIt() {
    putNotebook(bob, "marked", true);

    saveAgainAsAdministrator("marked");

    assertThatThrownBy(() -> putReport(ada, "daily", "marked", true))
        .hasMessageContaining("is not declared");
  }

  @Test
  void shouldNotTrustAUsersAnnotationThatAnEarlierReleaseStored() {
    putNotebook(bob, "legacy", false);
    markAsEarlierRelease("legacy");

    assertThatThrownBy(() -> putReport(ada, "inherited", "legacy", true))
        .hasMessageContaining("is not declared");
    saveAgainAsAdministrator("legacy");
    assertThat(stored("legacy").summary().identity().declared()).isFalse();
  }

  @Test
  void shouldDeclareAgainWhatAResourceAdoptedInAnEarlierRelease() {
    putNotebook(bob, "readopted", false);
    markAsEarlierRelease("readopted");

    // An applier finds the annotation missing, and stores the resource again.
    assertThat(stored("readopted").resource()).doesNotContain(ApiGroup.MANAGED_BY);
    putNotebook(ada, "readopted", true);

    assertThat(stored("readopted").summary().identity().declared()).isTrue();
  }

  @Test
  void shouldNotDeclareANotebookByRestoringAVersion() {
    putNotebook(bob, "restored", false);
    markAsEarlierRelease("restored");
    String version = node.content().notebooks().readVersion(ada, "restored", 1).toString();
    putNotebook(bob, "restored", false);

    node.content().notebooks().put(ada, "restored", version, ANY);

    assertThat(stored("restored").summary().identity().declared()).isFalse();
  }

  @Test
  void shouldNotReadACachedNamesakeForAReport() {
    // Given
    putNotebook(ada, "cached", true);
    StoredContent namesake = stored("cached");
    new ContentRepository(ports.database()).delete(namesake.key());
    putNotebook(ada, "cached", true);
    saveAgainAsAdministrator("cached");
    putReport(ada, "fresh", "cached", true);

    // When
    replaceStored(namesake.summary(), namesake.resource().replace("SELECT 1", "SELECT absent"));

    // Then
    assertThatThrownBy(() -> node.content().reports().service().file(ada, "fresh"))
        .hasMessageContaining("absent");
  }

  @Test
  void shouldRetainTheSpecOfADeclaredReportWhoseNotebookIsRestoredUnderAnotherName() {
    putNotebook(ada, "costs", false);
    putReport(ada, "monthly", "costs", true);
    TrashItem item = trash(ada, ContentKind.NOTEBOOK, "costs");
    putNotebook(ada, "costs", false);

    node.library().trash().restore(ada, item.id());
    putReport(ada, "monthly", "costs", true);

    assertThat(notebookOf("monthly")).isEqualTo("costs-restored");
    assertThat(node.content().reports().service().read(ada, "monthly").version()).isEqualTo(1);
  }

  @Test
  void shouldRunAChartOnlyOnItsOwnModel() {
    // Given
    String model =
        resource(
            "Model", "trips", false, "table: flights, measures: [{name: total, aggregate: Count}]");
    String board =
        resource(
            "Dashboard",
            "board",
            false,
            """
        charts: [{name: c, type: Table, structuredQuery: {model: trips, measures: [{measure: total}]}}],
          filters: [{name: f, type: Values, targets: [{model: trips, column: origin}]}]""");
    node.content().models().put(ada, "trips", model, ANY);
    node.content().dashboards().service().put(ada, "board", board, ANY);
    Runnable chart = () -> node.content().dashboards().charts().read(ada, "board", "c", null);

    // When
    TrashItem dashboard = trash(ada, ContentKind.DASHBOARD, "board");
    TrashItem original = trash(ada, ContentKind.MODEL, "trips");
    node.library().trash().restore(ada, dashboard.id());
    node.content().models().put(ada, "trips", model, ANY);

    // Then
    assertThatThrownBy(chart::run).hasMessageContaining("is in the trash");
    assertThatThrownBy(() -> node.content().dashboards().charts().preview(ada, "board", board, "c"))
        .hasMessageContaining("is in the trash");
    assertThat(node.content().models().read(ada, "trips", false).usedBy()).isEmpty();

    // When
    node.library().trash().restore(ada, original.id());

    // Then
    chart.run();
    assertThat(
            node.content()
                .dashboards()
                .service()
                .read(ada, "board")
                .resource()
                .findValuesAsText("model"))
        .containsExactly("trips-restored", "trips-restored");
    node.content().models().delete(ada, "trips-restored", true);
    assertThatThrownBy(chart::run).hasMessageContaining("was deleted");
  }

  @Test
  void shouldNotPreviewAFilterOnAPrivateModel() {
    node.content()
        .models()
        .put(
            ada,
            "hidden",
            resource("Model", "hidden", false, "table: flights, visibility: Private"),
            ANY);
    String draft =
        resource(
            "Dashboard",
            "draft",
            false,
            "charts: [{name: c, type: Table, sql: SELECT 1}],"
                + " filters: [{name: f, type: Values, targets: [{model: hidden, column: origin}]}]");

    assertThatThrownBy(() -> node.content().dashboards().charts().preview(bob, "draft", draft, "c"))
        .hasMessageContaining("no model");
  }

  private void share(String notebook, Visibility visibility) {
    node.library()
        .sharing()
        .put(ada, "notebook", notebook, new SharingRequest(visibility, List.of()));
  }

  private void saveAgainAsAdministrator(String notebook) {
    String edited = stored(notebook).resource().replace("SELECT 1", "SELECT 2");
    node.content().notebooks().put(ada, notebook, edited, ANY);
  }

  private static StoredContent stored(String notebook) {
    return new ContentRepository(ports.database())
        .find(new ContentKey("default", ContentKind.NOTEBOOK, notebook))
        .orElseThrow();
  }

  private static void markAsEarlierRelease(String notebook) {
    ObjectNode marked = ResourceDocument.read(stored(notebook).resource());
    marked.withObject("/metadata/annotations").put(ApiGroup.MANAGED_BY, "resource");
    replaceStored(stored(notebook).summary(), marked.toString());
  }

  /** Bypasses the node and its caches, as another web server does. */
  private static void replaceStored(ContentSummary summary, String resource) {
    ContentRepository contents = new ContentRepository(ports.database());
    contents.delete(summary.key());
    assertThat(contents.insert(new StoredContent(summary, resource), "ada")).isTrue();
  }

  private @Nullable String notebookOf(String report) {
    return node.content().reports().service().list(ada).stream()
        .filter(summary -> summary.slug().equals(report))
        .findFirst()
        .orElseThrow()
        .notebook();
  }

  private static void putNotebook(Caller caller, String name, boolean declared) {
    node.content()
        .notebooks()
        .put(
            caller,
            name,
            resource("Notebook", name, declared, "cells: [{name: c, type: Query, sql: SELECT 1}]"),
            ANY);
  }

  private static void putReport(Caller caller, String name, String notebook, boolean declared) {
    String spec =
        "after: [default.flights], recipients: [{mail: {to: [partner@example.test]}}],"
            + " content: {notebookRef: {name: "
            + notebook
            + "}}";
    node.content()
        .reports()
        .service()
        .put(caller, name, resource("Report", name, declared, spec), ANY);
  }

  private static String resource(String kind, String name, boolean declared, String spec) {
    return """
        apiVersion: weir.dev/v1alpha1
        kind: %s
        metadata: {name: %s, annotations: {%s}}
        spec: {title: %s, warehouseRef: {name: local}, %s}
        """
        .formatted(kind, name, declared ? "weir.dev/managed-by: resource" : "", name, spec);
  }

  private static TrashItem trash(Caller caller, ContentKind kind, String slug) {
    return node.library().trash().add(caller, new TrashRequest(kind, slug));
  }
}
