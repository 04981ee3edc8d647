package dev.weir.e2e.standalone.simulation;

import java.util.List;

/** Tags, which keep their rows through every later change of the table. */
final class TagOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("createTag", 6, TagOperations::create),
          new Operation("dropTag", 2, TagOperations::drop),
          new Operation("listTags", 4, TagOperations::list),
          new Operation("readTag", 10, TagOperations::read));

  private static final List<String> NAMES = List.of("audited", "released");

  private TagOperations() {}

  private static void create(World world, Choices choices) {
    Table table = world.table(choices);
    String name = choices.any(NAMES);
    Table.Snapshot earlier = choices.any(table.snapshots.values());
    boolean current = choices.percent(50) && !table.state.rows.isEmpty();
    String form = choices.oneOf("TAG", "OR REPLACE TAG", "TAG IF NOT EXISTS");
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    Response response =
        world.admin.execute(
            "ALTER TABLE %s CREATE %s %s%s%s"
                .formatted(
                    table.sqlName(),
                    form,
                    name,
                    current ? "" : " AS OF VERSION " + earlier.id(),
                    choices.oneOf("", " RETAIN 3 DAYS")));
    boolean exists = table.tags.containsKey(name);
    Violation.check(
        response.okOr("ALREADY_EXISTS") != (exists && form.equals("TAG")),
        "the tags differ from the model",
        response);
    if (!exists || form.startsWith("OR REPLACE")) {
      table.tags.put(name, current ? table.verify() : earlier);
    }
    SnapshotOperations.checkVersion(world, table, "'" + name + "'", table.tags.get(name));
  }

  private static void drop(World world, Choices choices) {
    Table table = world.table(choices);
    String name = choices.any(table.tags.keySet());
    world
        .admin
        .execute(
            "ALTER TABLE "
                + table.sqlName()
                + " DROP TAG "
                + choices.oneOf("", "IF EXISTS ")
                + name)
        .require();
    table.tags.remove(name);
  }

  private static void list(World world, Choices choices) {
    Table table = world.table(choices);
    Response tags = world.admin.query("SHOW TAGS FROM " + table.sqlName()).require();
    Violation.checkRows(
        NAMES.stream().filter(tags::contains).toList(),
        List.copyOf(table.tags.keySet()),
        "the tags differ from the model");
  }

  private static void read(World world, Choices choices) {
    Table table = world.table(choices);
    String name = choices.any(table.tags.keySet());
    SnapshotOperations.checkVersion(world, table, "'" + name + "'", table.tags.get(name));
    PolicyOperations.readAt(world, table, "VERSION => '" + name + "'", choices);
  }
}
