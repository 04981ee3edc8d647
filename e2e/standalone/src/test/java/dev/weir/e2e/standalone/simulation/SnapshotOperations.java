package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Time travel, RESTORE TABLE, compaction, snapshot expiry and orphan file removal. */
final class SnapshotOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("timeTravel", 12, SnapshotOperations::timeTravel),
          new Operation("restoreTable", 5, SnapshotOperations::restore),
          Operation.changing("compact", 3, SnapshotOperations::compact),
          new Operation("expireSnapshots", 3, SnapshotOperations::expire),
          new Operation("vacuum", 2, SnapshotOperations::vacuum));

  private SnapshotOperations() {}

  static Change compact(World world, Table table, Choices choices) {
    return Change.of("OPTIMIZE TABLE " + table.sqlName(), state -> {});
  }

  static void checkVersion(World world, Table table, String version, Table.Snapshot expected) {
    Response response =
        world.admin.query(
            "SELECT id, note, ver FROM %s AT (VERSION => %s)".formatted(table.sqlName(), version));
    Violation.checkRows(
        response.rows(),
        expected.state().render(List.of("id", "note", "ver"), key -> true),
        "a snapshot has changed");
  }

  /** Returns the table's Iceberg metadata. */
  static JsonNode loadMetadata(World world, Table table) {
    return world.admin.get(catalogPath(world, table)).require().body().path("metadata");
  }

  static String catalogPath(World world, Table table) {
    return "/iceberg/v1/namespaces/" + world.name + "/tables/" + table.name;
  }

  private static void timeTravel(World world, Choices choices) {
    Table table = world.table(choices);
    Table.Snapshot snapshot = choices.any(table.snapshots.values());
    checkVersion(world, table, snapshot.id(), snapshot);
  }

  private static void restore(World world, Choices choices) {
    Table table = world.table(choices);
    Table.Snapshot snapshot = choices.any(table.snapshots.values());
    TableState earlier = snapshot.state();
    TableState state = table.state;
    // Restoring a dropped column that the policy no longer masks would publish it.
    Choices.assume(
        world.policies.masks(table.name).containsAll(earlier.secretNames())
            || earlier.columns.stream().allMatch(column -> state.find(column).isPresent()));
    // The values of a column that was dropped then, and is back now, depend on the files.
    Choices.assume(state.columns.stream().noneMatch(earlier::hasDroppedValues));
    if (!columnsOf(world, table, snapshot).equals(earlier.names())) {
      // The model first saw this snapshot after a change of columns.
      world.conclusive = false;
      return;
    }
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    Response response =
        world.admin.execute("RESTORE TABLE " + table.sqlName() + " TO VERSION " + snapshot.id());
    world.conclusive =
        earlier.definition == state.definition
            ? response.require().ok()
            : response.okOr("TYPE_MISMATCH");
    if (world.conclusive) {
      state.restore(earlier);
    }
    table.verify();
  }

  private static List<String> columnsOf(World world, Table table, Table.Snapshot snapshot) {
    JsonNode metadata = loadMetadata(world, table);
    String schema =
        find(metadata.path("snapshots"), "snapshot-id", snapshot.id()).path("schema-id").asText();
    return find(metadata.path("schemas"), "schema-id", schema).findValuesAsText("name");
  }

  private static JsonNode find(JsonNode array, String field, String id) {
    return array
        .valueStream()
        .filter(element -> element.path(field).asText().equals(id))
        .findFirst()
        .orElseThrow(() -> new Violation("the metadata lacks a " + field, id));
  }

  /** Expires the oldest snapshots as an Iceberg client does; Weir's own expiry waits for a day. */
  private static void expire(World world, Choices choices) {
    Table table = world.table(choices);
    Choices.assume(table.snapshots.size() > 1);
    JsonNode metadata = loadMetadata(world, table);
    List<String> referenced = metadata.path("refs").findValuesAsText("snapshot-id");
    List<String> expired =
        metadata.path("snapshots").findValuesAsText("snapshot-id").stream()
            .filter(id -> !referenced.contains(id))
            .limit(choices.between(1, 5))
            .toList();
    List<?> updates =
        expired.stream()
            .map(
                id ->
                    Map.of("action", "remove-snapshots", "snapshot-ids", List.of(Long.valueOf(id))))
            .toList();
    world
        .admin
        .post(catalogPath(world, table), Map.of("requirements", List.of(), "updates", updates))
        .require();
    expired.forEach(table.snapshots::remove);
    world.conclusive = !expired.isEmpty();
    table.verify();
  }

  /** FORCE is safe only without background writes, so the table is compacted and not streamed. */
  private static void vacuum(World world, Choices choices) {
    Table table = world.table(choices);
    compact(world, table, choices).send(world, table).require();
    world
        .admin
        .execute(
            "VACUUM TABLE " + table.sqlName() + (table.streamed ? "" : " RETAIN 0 HOURS FORCE"))
        .require();
    table.verify();
  }
}
