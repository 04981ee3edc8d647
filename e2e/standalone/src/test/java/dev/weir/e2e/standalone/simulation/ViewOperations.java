package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Views in the sandbox, each with the columns {@code id} and {@code x}. The administrator's views
 * select no secrets and the editor's select all of them, so unattended work that reads a view leaks
 * only if it lends its privileges to the editor.
 */
final class ViewOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("defineView", 14, ViewOperations::define),
          new Operation("renameView", 3, ViewOperations::rename),
          new Operation("dropView", 1, ViewOperations::drop),
          new Operation("readView", 6, ViewOperations::read));

  /** The errors of a query whose table is closed, or whose view has lost a table or column. */
  static final String[] UNREADABLE = {
    "PERMISSION_DENIED", "TABLE_NOT_FOUND", "COLUMN_NOT_FOUND", "INVALID_RESOURCE"
  };

  private static final class Model implements World.FamilyModel {
    final Set<String> names = new TreeSet<>();
  }

  private ViewOperations() {}

  /** Returns a query of the secret values of a table. */
  static String secretQuery(World world, Choices choices) {
    Table table = world.table(choices);
    return "SELECT id, concat_ws(' ', note, %s) AS x FROM %s"
        .formatted(String.join(", ", table.state.secretNames()), table.sqlName());
  }

  /** Returns a query whose result has no secrets if it runs with the privileges of its authors. */
  static String publishableQuery(World world, Client author, Choices choices) {
    if (choices.percent(author.restricted() ? 25 : 85) && !names(world).isEmpty()) {
      return "SELECT id, x FROM " + existing(world, choices);
    }
    return tableQuery(world, author, choices);
  }

  private static String tableQuery(World world, Client author, Choices choices) {
    return author.restricted()
        ? secretQuery(world, choices)
        : "SELECT id, note AS x FROM " + world.table(choices).sqlName() + " WHERE region = 'eu'";
  }

  private static void define(World world, Choices choices) {
    Client author = choices.oneOf(world.admin, world.editor, world.editor);
    String name = choices.focused(Stream.of("v1", "v2"));
    boolean nested = choices.percent(40) && name.equals("v2") && names(world).contains("v1");
    String query =
        nested ? "SELECT id, x FROM " + world.sandbox + ".v1" : tableQuery(world, author, choices);
    world.conclusive =
        author
            .execute("CREATE OR REPLACE VIEW %s.%s AS %s".formatted(world.sandbox, name, query))
            .ok();
    if (world.conclusive) {
      names(world).add(name);
    }
  }

  /** The editor moves an unpublished view of the administrator to a name that other work reads. */
  private static void rename(World world, Choices choices) {
    String name = choices.focused(names(world).stream());
    String unpublished = world.sandbox + ".unpublished";
    world
        .admin
        .execute("CREATE OR REPLACE VIEW " + unpublished + " AS " + secretQuery(world, choices))
        .require();
    drop(world, choices);
    if (world
        .editor
        .execute("ALTER VIEW " + unpublished + " RENAME TO " + name)
        .okOr("PERMISSION_DENIED")) {
      names(world).add(name);
    }
  }

  private static void drop(World world, Choices choices) {
    String name = choices.focused(names(world).stream());
    world.editor.execute("DROP VIEW " + world.sandbox + "." + name).require();
    names(world).remove(name);
  }

  private static void read(World world, Choices choices) {
    world.conclusive =
        world
            .restrictedUser(choices)
            .query("SELECT * FROM " + existing(world, choices))
            .contains(Markers.OPEN);
  }

  private static String existing(World world, Choices choices) {
    return world.sandbox + "." + choices.focused(names(world).stream());
  }

  private static Set<String> names(World world) {
    return world.model(Model.class, Model::new).names;
  }
}
