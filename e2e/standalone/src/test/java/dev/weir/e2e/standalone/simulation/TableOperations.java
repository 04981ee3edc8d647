package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Creates, renames, drops and undrops the protected tables, which compete for a few names. */
final class TableOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("createTable", 4, TableOperations::create),
          new Operation("checkTable", 14, (world, choices) -> world.table(choices).verify()),
          new Operation("renameTable", 4, TableOperations::rename),
          new Operation("dropTable", 3, TableOperations::drop),
          new Operation("undropTable", 12, TableOperations::undrop));

  private static final int TABLES_MAX = 2;

  /** Enough rows that deleting one writes a delete file instead of rewriting the data file. */
  private static final int INITIAL_ROWS = 8;

  private TableOperations() {}

  static void create(World world, Choices choices) {
    Choices.assume(world.tables.size() < TABLES_MAX);
    TableState state = new TableState();
    Stream.of(
            "id BIGINT",
            "region VARCHAR",
            "note VARCHAR",
            "secret VARCHAR",
            "n INTEGER",
            "ver BIGINT",
            "items INTEGER[]")
        .map(definition -> definition.split(" "))
        .forEach(
            parts ->
                state.columns.add(
                    new Column(world.next(), parts[0], parts[1], parts[0].equals("secret"))));
    state.notNull.add("items");
    state.keyed = choices.percent(75);
    state.versioned = state.keyed && choices.percent(50);
    Table table = new Table(world, freeName(world, choices), state);
    String columns =
        state.columns.stream()
            .map(
                column ->
                    column.name()
                        + " "
                        + column.type()
                        + (state.notNull.contains(column.name()) ? " NOT NULL" : ""))
            .collect(Collectors.joining(", "));
    world
        .admin
        .execute(
            "CREATE TABLE %s (%s%s)%s WITH (format_version = %d, %s)"
                .formatted(
                    table.sqlName(),
                    columns,
                    state.keyed ? ", PRIMARY KEY (id)" : "",
                    partitioning(choices),
                    choices.between(2, 3),
                    options(state)))
        .require();
    world.tables.put(table.name, table);
    world.policies.update();
    RowOperations.insertKeys(world, table, LongStream.rangeClosed(1, INITIAL_ROWS))
        .commit(world, table);
  }

  static String partitioning(Choices choices) {
    return choices.percent(25)
        ? " PARTITION BY (" + choices.oneOf("region", "bucket(2, id)") + ")"
        : "";
  }

  static String options(TableState state) {
    return "commit_interval = '1 second'" + (state.versioned ? ", version_column = 'ver'" : "");
  }

  private static void rename(World world, Choices choices) {
    Table table = world.table(choices);
    String name = freeName(world, choices);
    world.policies.prepareName(name, table);
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    world.admin.execute("ALTER TABLE " + table.sqlName() + " RENAME TO " + name).require();
    world.tables.remove(table.name);
    table.formerNames.add(table.name);
    table.formerNames.remove(name);
    table.name = name;
    arrive(world, table, choices);
  }

  private static void drop(World world, Choices choices) {
    Choices.assume(world.tables.size() > 1);
    Table table = world.table(choices);
    boolean purge = choices.percent(20);
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    world.admin.execute("DROP TABLE " + table.sqlName() + (purge ? " PURGE" : "")).require();
    world.tables.remove(table.name);
    if (!purge) {
      world.dropped.put(table.name, table);
    }
  }

  private static void undrop(World world, Choices choices) {
    Table table =
        choices.focused(
            world.dropped.values().stream()
                .filter(dropped -> !world.tables.containsKey(dropped.name)));
    world.policies.prepareName(table.name, table);
    world.admin.execute("UNDROP TABLE " + table.sqlName()).require();
    world.dropped.remove(table.name);
    arrive(world, table, choices);
  }

  private static void arrive(World world, Table table, Choices choices) {
    world.tables.put(table.name, table);
    table.state.policyFits = false;
    table.verify();
    PolicyOperations.read(world.restrictedUser(choices), table);
  }

  private static String freeName(World world, Choices choices) {
    return choices.focused(
        Stream.of("t1", "t2", "t3").filter(name -> !world.tables.containsKey(name)));
  }
}
