package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Rebuilds a table from its own rows: in place, or by swapping in a copy as dbt does. */
final class RebuildOperations {
  static final List<Operation> ALL =
      List.of(
          Operation.changing("rebuild", 3, RebuildOperations::rebuild),
          Operation.changing("rebuildWithOtherKey", 1, RebuildOperations::toggleKey),
          Operation.changing("rebuildWithRename", 2, RebuildOperations::renameColumn),
          new Operation("swapTable", 2, RebuildOperations::swap));

  private RebuildOperations() {}

  static Change rebuild(World world, Table table, Choices choices) {
    return replace(
        table, key(table.state.keyed) + TableOperations.partitioning(choices), "*", state -> {});
  }

  static Change toggleKey(World world, Table table, Choices choices) {
    boolean keyed = !table.state.keyed;
    boolean versioned = keyed && choices.percent(50);
    return replace(
        table,
        key(keyed) + " WITH (version_column = '" + (versioned ? "ver" : "") + "')",
        "*",
        state -> {
          state.tombstones.clear();
          state.keyed = keyed;
          state.versioned = versioned;
        });
  }

  private static Change renameColumn(World world, Table table, Choices choices) {
    Column old = ColumnOperations.movable(table, choices);
    Column renamed =
        new Column(
            world.next(),
            ColumnOperations.freeName(table, old.secret(), choices),
            old.type(),
            old.secret());
    String columns =
        table.state.names().stream()
            .map(name -> name.equals(old.name()) ? name + " AS " + renamed.name() : name)
            .collect(Collectors.joining(", "));
    return replace(
        table,
        key(table.state.keyed),
        columns,
        state -> {
          state.copyValues(old, renamed);
          state.columns.set(state.columns.indexOf(old), renamed);
          state.policyFits &= !old.secret();
        });
  }

  private static Change replace(
      Table table, String clauses, String columns, Consumer<TableState> effect) {
    return Change.of(
        "CREATE OR REPLACE TABLE %1$s%2$s AS SELECT %3$s FROM %1$s"
            .formatted(table.sqlName(), clauses, columns),
        effect.andThen(
            state -> {
              state.notNull.clear();
              state.definition++;
            }));
  }

  private static void swap(World world, Choices choices) {
    Table old = world.table(choices);
    world.policies.prepareName(old.name, old);
    StreamOperations.maybeLeaveBacklog(world, old, choices);
    Change swap =
        Change.of(
            List.of(
                "CREATE TABLE %1$s_new%2$s WITH (%3$s) AS SELECT * FROM %1$s"
                    .formatted(
                        old.sqlName(), key(old.state.keyed), TableOperations.options(old.state)),
                "DROP TABLE " + old.sqlName(),
                "ALTER TABLE " + old.sqlName() + "_new RENAME TO " + old.name),
            state -> {
              state.notNull.clear();
              state.tombstones.clear();
              state.loaded = false;
              state.policyFits = false;
            });
    world.conclusive = swap.send(world, old).okOr("COMMIT_CONFLICT");
    if (world.conclusive) {
      Table copy = new Table(world, old.name, old.state.copy());
      swap.effect().accept(copy.state);

      world.tables.put(old.name, copy);
      world.dropped.put(old.name, old);
    }
    world.tables.get(old.name).verify();
  }

  private static String key(boolean keyed) {
    return keyed ? " PRIMARY KEY (id)" : "";
  }
}
