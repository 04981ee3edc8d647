package dev.weir.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.database.audit.AuditFilter;
import dev.weir.web.api.catalog.ColumnDescription;
import dev.weir.web.api.catalog.DescriptionRequest;
import dev.weir.web.api.catalog.TableColumn;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.search.TextPart;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests table descriptions, owners and tags, from the service call to Iceberg metadata and search.
 */
class DescribedTablesIT {
  @TempDir Path folder;
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private WebNode node;

  @BeforeEach
  void start() {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldStoreTableDescriptionsInIceberg() {
    // When
    TableResponse described =
        describe(
            "What flew.",
            "ops",
            List.of("core", "sky high"),
            Map.of("DELAY", new ColumnDescription("In minutes.", List.of("measure"))));
    Table table = warehouse.catalog().loadTable(TableIdentifier.of("default", "flights"));

    // Then other tools can read the properties, and existing properties are preserved
    assertThat(table.properties())
        .containsEntry("comment", "What flew.")
        .containsEntry("owner", "ops")
        .containsEntry("weir.tags", "core,sky high")
        .containsEntry("weir.tags.3", "measure");
    assertThat(table.schema().findField("delay").doc()).isEqualTo("In minutes.");
    assertThat(table.schema().findField("id").doc()).isEqualTo("made by the loader");
    assertThat(described)
        .isEqualTo(node.data().tables().read(warehouse.ada(), "default", "flights"));
    assertThat(described.doc()).isEqualTo("What flew.");
    assertThat(described.owner()).isEqualTo("ops");
    assertThat(described.tags()).containsExactly("core", "sky high");
    assertThat(described.columns().get(2).tags()).containsExactly("measure");
    assertThat(described.editable()).isTrue();

    // And search finds the table by its description
    assertThat(search("flew")).extracting(SearchHit::slug).containsExactly("default.flights");
    assertThat(search("sky high").getFirst().excerpt()).contains(new TextPart("sky", true));
    assertThat(search("ops")).extracting(SearchHit::slug).contains("default.flights");
    assertThat(search("minutes"))
        .extracting(SearchHit::slug)
        .containsExactly("default.flights.delay");

    // When some fields are cleared
    TableResponse less =
        describe(
            null, "", List.of(), Map.of("delay", new ColumnDescription("", List.of("measure"))));

    // Then only those fields are removed
    assertThat(less.doc()).isEqualTo("What flew.");
    assertThat(less.owner()).isNull();
    assertThat(less.tags()).isEmpty();
    assertThat(less.columns().get(2).doc()).isNull();
    assertThat(less.columns().get(2).tags()).containsExactly("measure");
    assertThat(search("minutes")).isEmpty();
    assertThat(node.admin().audit().list(warehouse.ada(), null, AuditFilter.ALL, null, 1).entries())
        .singleElement()
        .satisfies(
            entry ->
                assertThat(entry.action() + " " + entry.object() + " " + entry.outcome())
                    .isEqualTo("describe Table default.flights OK"));
  }

  @Test
  void shouldPreserveConcurrentUpdatesToDifferentFields() throws Exception {
    // When several users update different columns of one table
    List<String> columns = List.of("id", "origin", "delay", "day");
    List<Object> outcomes =
        WebNodeIT.race(
            6,
            i ->
                i < 4
                    ? describe(
                        null,
                        null,
                        null,
                        Map.of(columns.get(i), new ColumnDescription("said " + i, null)))
                    : describe(i == 4 ? "said 4" : null, i == 5 ? "said 5" : null, null, null));

    // Then
    assertThat(outcomes).allMatch(TableResponse.class::isInstance);
    TableResponse table = node.data().tables().read(warehouse.ada(), "default", "flights");
    assertThat(table.columns())
        .extracting(TableColumn::doc)
        .containsExactly("said 0", "said 1", "said 2", "said 3");
    assertThat(table.doc()).isEqualTo("said 4");
    assertThat(table.owner()).isEqualTo("said 5");
  }

  @Test
  void shouldRejectInvalidOrManagedDescriptions() {
    // Given a description managed by a Table resource
    Table table = warehouse.catalog().loadTable(TableIdentifier.of("default", "flights"));
    table.updateProperties().set("weir.managed", "resource,0,1").set("comment", "Of Git.").commit();
    TableResponse before = node.data().tables().read(warehouse.ada(), "default", "flights");
    assertThat(before.docManaged()).isTrue();
    assertThat(before.columns())
        .extracting(TableColumn::docManaged)
        .containsExactly(true, false, false, false);

    // Then
    Map<String, ColumnDescription> id = Map.of("id", new ColumnDescription("Mine.", null));
    Map<String, ColumnDescription> wrong = Map.of("dealy", new ColumnDescription("Late.", null));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe("Mine.", null, null, null));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe(null, null, null, id));
    WebNodeIT.assertCode(ErrorCode.COLUMN_NOT_FOUND, () -> describe(null, "ops", null, wrong));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe(null, null, null, null));
    WebNodeIT.assertCode(
        ErrorCode.BAD_REQUEST, () -> describe("x".repeat(10_001), null, null, null));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe(null, "a\nb", null, null));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe(null, "\ud800", null, null));
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> describe(null, null, List.of("a,b"), null));
    WebNodeIT.assertCode(
        ErrorCode.BAD_REQUEST, () -> describe(null, null, Collections.nCopies(21, "tag"), null));
    WebNodeIT.assertCode(
        ErrorCode.PERMISSION_DENIED,
        () ->
            node.data()
                .tables()
                .describe(
                    warehouse.bob(),
                    "default",
                    "flights",
                    new DescriptionRequest("Mine.", null, null, null)));
    assertThat(node.data().tables().read(warehouse.bob(), "default", "flights").editable())
        .isFalse();
    assertThat(node.data().tables().read(warehouse.ada(), "default", "flights")).isEqualTo(before);

    // And fields that the resource does not set remain editable
    assertThat(describe("Of Git.", "ops", null, null).owner()).isEqualTo("ops");
  }

  @Test
  void shouldNotDropUsedOrManagedTablesAndColumns() {
    // Given
    node.content()
        .dashboards()
        .service()
        .put(warehouse.ada(), "on-time", TestingDashboards.onTime("On time"), OptionalLong.empty());
    node.content()
        .notebooks()
        .put(
            warehouse.ada(),
            "why-late",
            // A query that is invalid already must not fail the search.
            TestingDashboards.notebook("Why late").replace("avg(delay)", "avg(delay) + more(1)"),
            OptionalLong.empty());

    // Then lineage decides, because this gateway cannot predict the effect
    assertThatThrownBy(() -> drop("delay"))
        .hasMessageStartingWith(
            "Column delay is used by the dashboard 'On time' (possibly: some of its queries");
    assertThatThrownBy(() -> drop(null)).hasMessageContaining("default.flights is used by");
    WebNodeIT.assertCode(ErrorCode.COLUMN_NOT_FOUND, () -> drop("dealy"));
    WebNodeIT.assertCode(
        ErrorCode.PERMISSION_DENIED,
        () -> node.data().removals().drop(warehouse.bob(), "default", "flights", "delay", true));
    warehouse
        .catalog()
        .loadTable(TableIdentifier.of("default", "flights"))
        .updateProperties()
        .set("weir.managed", "resource")
        .commit();
    WebNodeIT.assertCode(
        ErrorCode.BAD_REQUEST,
        () -> node.data().removals().drop(warehouse.ada(), "default", "flights", "delay", true));
  }

  private void drop(@Nullable String column) {
    node.data().removals().drop(warehouse.ada(), "default", "flights", column, false);
  }

  private TableResponse describe(
      @Nullable String doc,
      @Nullable String owner,
      @Nullable List<String> tags,
      @Nullable Map<String, ColumnDescription> columns) {
    return node.data()
        .tables()
        .describe(
            warehouse.ada(),
            "default",
            "flights",
            new DescriptionRequest(doc, owner, tags, columns));
  }

  private List<SearchHit> search(String text) {
    return node.library().search().search(warehouse.ada(), text, 10);
  }
}
