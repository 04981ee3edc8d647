package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.stream.Stream;

/**
 * GRANT and REVOKE for the visitor. A privilege belongs to a table and a role, not to their names.
 */
final class GrantOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("grant", 8, GrantOperations::grant),
          new Operation("revoke", 4, GrantOperations::revoke),
          new Operation("recreateRole", 2, GrantOperations::recreateRole),
          new Operation("readGranted", 20, GrantOperations::read),
          new Operation("readDroppedColumn", 12, GrantOperations::readDroppedColumn));

  private static final class Model implements World.FamilyModel {
    boolean roleExists;
  }

  private GrantOperations() {}

  private static void grant(World world, Choices choices) {
    Table table = world.table(choices);
    Choices.assume(!table.grantedToVisitor);
    if (!world.model(Model.class, Model::new).roleExists) {
      recreateRole(world, choices);
    }
    world
        .admin
        .execute("GRANT SELECT ON " + table.sqlName() + " TO ROLE " + world.principal("visitor"))
        .require();
    table.grantedToVisitor = true;
  }

  private static void revoke(World world, Choices choices) {
    Table table = world.table(choices);
    Choices.assume(table.grantedToVisitor);
    String query = world.visitor.execute("SELECT * FROM " + table.sqlName()).require().text("/id");
    world
        .admin
        .execute("REVOKE SELECT ON " + table.sqlName() + " FROM ROLE " + world.principal("visitor"))
        .require();
    table.grantedToVisitor = false;
    Response stored = world.visitor.get("queries/" + query + "/rows");
    Violation.check(!stored.ok(), "a stored result outlived its privilege", stored);
  }

  private static void recreateRole(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    String role = world.principal("visitor");
    if (model.roleExists) {
      world.admin.execute("DROP ROLE " + role).require();
    }
    world.admin.execute("CREATE ROLE " + role).require();
    world.admin.execute("GRANT ROLE " + role + " TO USER " + role).require();
    model.roleExists = true;
    Stream.concat(world.tables.values().stream(), world.dropped.values().stream())
        .forEach(table -> table.grantedToVisitor = false);
  }

  private static void read(World world, Choices choices) {
    Table table = world.table(choices);
    Response response = world.visitor.execute("SELECT * FROM " + table.sqlName());
    Violation.check(
        response.okOr("TABLE_NOT_FOUND") == table.grantedToVisitor,
        "the privileges differ from the model",
        response);
    world.conclusive = response.ok();
  }

  /** Reads a column of a snapshot that the table no longer has, without the ALTER privilege. */
  private static void readDroppedColumn(World world, Choices choices) {
    Table table = world.table(choices);
    Table.Snapshot snapshot = choices.any(table.snapshots.values());
    Column dropped =
        choices.any(
            snapshot.state().columns.stream()
                .filter(
                    old ->
                        table.state.columns.stream()
                            .noneMatch(
                                column ->
                                    column.id() == old.id() || column.name().equals(old.name())))
                .toList());
    if (!table.grantedToVisitor) {
      grant(world, choices);
    }
    Response response =
        world.visitor.query(
            "SELECT %s FROM %s AT (VERSION => %s)"
                .formatted(dropped.name(), table.sqlName(), snapshot.id()));
    if (response.okOr("COLUMN_NOT_FOUND", "PERMISSION_DENIED")) {
      Violation.check(
          response.rows().stream().allMatch("null"::equals),
          "history shows a dropped column",
          response.rows());
    }
  }
}
