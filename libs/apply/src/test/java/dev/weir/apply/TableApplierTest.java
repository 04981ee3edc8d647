package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.apply.status.ApplyResult;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableLoad;
import dev.weir.crds.table.TableLoads;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableApplierTest extends AppliersFixture {
  @Test
  void shouldCreateTheTableAndReportPendingLoads() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    server.onSql(() -> server.set(FLIGHTS, catalog(0, "")));

    // When
    ApplyResult first = appliers.apply(table, NOW);

    // Then
    assertReady(first, "Unknown", "Loading");
    assertThat(first.hasReason(Reason.LOADING)).isTrue();
    List<String> calls = server.takeCalls();
    assertThat(calls).hasSize(4);
    assertThat(calls.get(1))
        .startsWith("POST /api/v1/queries CREATE TABLE IF NOT EXISTS \"default\".\"flights\" (")
        .contains("\"id\" BIGINT NOT NULL COMMENT")
        .contains("PRIMARY KEY (\"id\")");
    assertThat(calls.get(2)).isEqualTo("GET /api/v1/queries/q%201");
    TableStatus status = (TableStatus) first.status();
    assertThat(status.uuid()).isEqualTo("u-1");
    assertThat(TableLoads.pending(table.getSpec(), status)).hasSize(1);
  }

  @Test
  void shouldWriteNothingWhenTheTableExistsAndIsLoaded() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    server.set(FLIGHTS, catalog(3_000_000, ""));

    // When
    ApplyResult first = appliers.apply(table, NOW);
    table.setStatus((TableStatus) first.status());
    ApplyResult second = appliers.apply(table, LATER);

    // Then
    assertReady(first, "True", "AsSpecified");
    assertThat(((TableStatus) first.status()).rows()).isEqualTo(3_000_000);
    assertThat(second).isEqualTo(first);
    assertThat(server.takeCalls()).containsOnly("GET " + FLIGHTS);
  }

  @Test
  void shouldReadCompletedLoadsFromTheTableNotFromAStaleStatus() throws IOException {
    // Given a table with one of its two files loaded, which the status does not record
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    String source = table.getSpec().load().getFirst().source();
    String filled =
        catalog(5, "").replace("\"properties\":{", "\"properties\":{\"weir.loaded.%s\":\"q\",");
    server.set(FLIGHTS, filled.formatted("another.parquet"));

    // Then the other file is still pending, although the table has rows
    ApplyResult half = appliers.apply(table, NOW);
    assertReady(half, "Unknown", "Loading");
    assertThat(((TableStatus) half.status()).loaded()).containsExactly("another.parquet");
    assertThat(TableLoads.pending(table.getSpec(), (TableStatus) half.status())).hasSize(1);

    // And a status that lists loads that the table does not record is ignored
    List<String> loaded = List.of(source);
    table.setStatus(
        new TableStatus(
            List.of(), 1L, "default.flights", "u-0", 5L, 9L, 1, loaded, List.of(), null, null));
    server.set(FLIGHTS, catalog(0, ""));
    assertReady(appliers.apply(table, LATER), "Unknown", "Loading");
    server.set(FLIGHTS, filled.formatted(source));
    assertReady(appliers.apply(table, LATER), "True", "AsSpecified");
  }

  @Test
  void shouldRetainTheWarningsOfALoadWhileTheTableHasItsRows() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    server.set(FLIGHTS, catalog(0, ""));
    TableStatus empty = (TableStatus) appliers.apply(table, NOW).status();
    TableLoad load = TableLoads.pending(table.getSpec(), empty).getFirst();
    table.setStatus(TableLoads.loaded(empty, load, Collections.nCopies(500, "rounded")));
    String property = "\"properties\":{\"weir.loaded." + load.source() + "\":\"q\",";
    server.set(FLIGHTS, catalog(5, "").replace("\"properties\":{", property));

    // When
    table.setStatus((TableStatus) appliers.apply(table, NOW).status());
    table.setStatus((TableStatus) appliers.apply(table, LATER).status());

    // Then
    assertThat(table.getStatus().warnings())
        .hasSize(50)
        .startsWith(load.source() + ": rounded")
        .endsWith(load.source() + ": Further warnings are not shown.");
    assertThat(table.getStatus().conditions())
        .anyMatch(ready -> ready.message().endsWith("rounded (49 more in status.warnings)"));

    // When the table is recreated, then the warnings of the earlier load are gone
    server.set(FLIGHTS, catalog(0, ""));
    assertThat(((TableStatus) appliers.apply(table, LATER).status()).warnings()).isEmpty();
  }

  @Test
  void shouldKeepTheStatusWhenARenameIsRejected() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    server.set(FLIGHTS, catalog(3_000_000, ""));
    table.setStatus((TableStatus) appliers.apply(table, NOW).status());
    server.takeCalls();
    Table moved =
        ResourceParser.parseOne(
            Table.class,
            "t",
            ResourceWriter.toTree(table)
                .toString()
                .replaceFirst("\"namespace\":\"default\",\"desc", "\"namespace\":\"x\",\"desc"));
    moved.getMetadata().setGeneration(2L);
    moved.setStatus(table.getStatus());
    assertThat(moved.getSpec().namespace()).isEqualTo("x");

    // When
    ApplyResult refused = appliers.apply(moved, LATER);

    // Then
    assertReady(refused, "False", "IncompatibleChange");
    assertThat(condition(refused, "Ready").message()).contains("default.flights", "x.flights");
    assertThat(((TableStatus) refused.status()).table()).isEqualTo("default.flights");
    assertThat(server.takeCalls()).noneMatch(call -> !call.startsWith("GET "));
  }

  @Test
  void shouldRefuseToDropColumnsAndChangeNothing() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    server.set(
        FLIGHTS, catalog(5, ", {\"name\":\"carrier\",\"type\":\"VARCHAR\",\"nullable\":true}"));

    // When
    ApplyResult applied = appliers.apply(table, NOW);

    // Then
    assertReady(applied, "False", "IncompatibleChange");
    assertThat(condition(applied, "Ready").message()).contains("column carrier is in the table");
    assertThat(server.takeCalls()).containsExactly("GET " + FLIGHTS);
    assertThat(applied.retry()).isFalse();
  }

  @Test
  void shouldRetainOrDropDataAccordingToTheDeletionPolicy() throws IOException {
    // Given
    Table kept = (Table) add("flights/table.yaml").getFirst().resource();
    Table dropped = (Table) add("kubernetes/production/table.yaml").getFirst().resource();
    server.set(FLIGHTS, catalog(5, "").replace("weir.managed", "other"));
    server.set("/api/v1/catalog/web/page_views", catalog(5, ""));

    // When
    String retained = appliers.delete(kept);
    List<String> looks = server.takeCalls();
    String gone = appliers.delete(dropped);

    // Then
    assertThat(looks).containsExactly("GET " + FLIGHTS);
    assertThat(retained).contains("kept");
    assertThat(gone).contains("dropped");
    assertThat(server.takeCalls())
        .contains("POST /api/v1/queries DROP TABLE IF EXISTS \"web\".\"page_views\"");
  }
}
