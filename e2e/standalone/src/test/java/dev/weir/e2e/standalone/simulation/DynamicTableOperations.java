package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Dynamic tables. Their target lag is long, so that the steps decide when they refresh. */
final class DynamicTableOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("defineDynamicTable", 4, DynamicTableOperations::define),
          new Operation("rescheduleDynamicTable", 8, DynamicTableOperations::reschedule),
          new Operation("refreshDynamicTable", 10, DynamicTableOperations::refresh),
          new Operation("refreshMirror", 4, DynamicTableOperations::refreshMirror));

  private static final class Model implements World.FamilyModel {
    /** The dynamic tables in the sandbox. */
    final Set<String> names = new TreeSet<>();

    /** The names of the tables that have a mirror. */
    final Set<String> mirrored = new TreeSet<>();

    /** Purges the tables, because dropped ones count towards the warehouse's limit. */
    @Override
    public void delete(World world) {
      names.forEach(
          name -> world.admin.execute("DROP TABLE " + world.sandbox + "." + name + " PURGE"));
      mirrored.forEach(
          name -> world.admin.execute("DROP TABLE " + world.name + "." + name + "_mirror PURGE"));
    }
  }

  private DynamicTableOperations() {}

  /** Defines a table in the sandbox, which restricted users read without a policy. */
  private static void define(World world, Choices choices) {
    Client author = choices.oneOf(world.admin, world.editor);
    String name = choices.focused(Stream.of("d1", "d2"));
    boolean chained = choices.percent(40) && name.equals("d2") && model(world).names.contains("d1");
    String query =
        chained
            ? "SELECT id, x FROM " + world.sandbox + ".d1"
            : ViewOperations.publishableQuery(world, author, choices);
    world.conclusive =
        author
            .execute(
                "CREATE OR REPLACE DYNAMIC TABLE %s.%s TARGET_LAG = '1 day' AS %s"
                    .formatted(world.sandbox, name, query))
            .ok();
    if (world.conclusive) {
      model(world).names.add(name);
    }
  }

  private static void reschedule(World world, Choices choices) {
    String clause =
        choices.percent(60)
            ? "SET TARGET_LAG = '" + choices.between(2, 9) + " days'"
            : choices.oneOf("SUSPEND", "RESUME", "SET CLUSTER = ''");
    world.conclusive =
        choices
            .oneOf(world.admin, world.admin, world.editor)
            .execute("ALTER DYNAMIC TABLE " + existing(world, choices) + " " + clause)
            .ok();
  }

  private static void refresh(World world, Choices choices) {
    String name = existing(world, choices);
    boolean refreshed =
        choices
            .oneOf(world.admin, world.editor)
            .execute("ALTER DYNAMIC TABLE " + name + " REFRESH")
            .ok();
    if (!refreshed) {
      world.reader.query("SHOW DYNAMIC TABLES FROM " + world.sandbox).require();
    }
    world.conclusive =
        world.editor.query("SELECT * FROM " + name).contains(Markers.OPEN) && refreshed;
  }

  /** Refreshes a projection, incrementally if possible, of whichever table now has a name. */
  private static void refreshMirror(World world, Choices choices) {
    Table table = world.table(choices);
    String mirror = table.sqlName() + "_mirror";
    table.awaitBacklog();
    world.conclusive = !model(world).mirrored.add(table.name);
    world
        .admin
        .execute(
            world.conclusive
                ? "ALTER DYNAMIC TABLE " + mirror + " REFRESH"
                : "CREATE DYNAMIC TABLE "
                    + mirror
                    + " TARGET_LAG = '1 day' AS SELECT id, note, n FROM "
                    + table.sqlName())
        .require();
    Violation.checkRows(
        world.admin.query("SELECT * FROM " + mirror).rows(),
        table.state.render(List.of("id", "note", "n"), key -> true),
        "a dynamic table differs from its query");
  }

  private static String existing(World world, Choices choices) {
    return world.sandbox + "." + choices.focused(model(world).names.stream());
  }

  private static Model model(World world) {
    return world.model(Model.class, Model::new);
  }
}
