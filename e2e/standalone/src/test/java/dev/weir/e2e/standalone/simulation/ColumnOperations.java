package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** ALTER TABLE and COMMENT ON. Columns compete for a few names, including the masked ones. */
final class ColumnOperations {
  static final List<Operation> ALL =
      List.of(
          Operation.changing("addColumn", 5, ColumnOperations::add),
          Operation.changing("renameColumn", 5, ColumnOperations::rename),
          Operation.changing("dropColumn", 5, ColumnOperations::drop),
          Operation.changing("widenColumn", 1, ColumnOperations::widen),
          Operation.changing("changeNullability", 1, ColumnOperations::changeNullability),
          Operation.changing("changeMetadata", 3, ColumnOperations::changeMetadata),
          Operation.changing("migrateColumn", 1, ColumnOperations::migrate));

  private ColumnOperations() {}

  /** Adds a column. It holds secrets only if the policy masks its name. */
  static Change add(World world, Table table, Choices choices) {
    Optional<String> masked =
        world.policies.masks(table.name).stream()
            .filter(name -> !table.state.names().contains(name))
            .findFirst();
    Column column =
        new Column(
            world.next(),
            masked.orElseGet(() -> freeName(table, false, choices)),
            "VARCHAR",
            masked.isPresent());
    boolean filled = choices.percent(25);
    return Change.of(
        alter(
            table,
            "ADD COLUMN " + column.name() + " VARCHAR" + (filled ? " DEFAULT 'filled'" : "")),
        state -> {
          state.columns.add(column);
          if (filled) {
            state.rows.values().forEach(row -> row.put(column.id(), "filled"));
          }
        });
  }

  static Change rename(World world, Table table, Choices choices) {
    Column column = movable(table, choices);
    String name = freeName(table, column.secret(), choices);
    return Change.of(
        alter(table, "RENAME COLUMN " + column.name() + " TO " + name),
        state -> {
          state.columns.set(state.columns.indexOf(column), column.named(name));
          state.policyFits &= !column.secret();
        });
  }

  static Change drop(World world, Table table, Choices choices) {
    Column column = movable(table, choices);
    Choices.assume(!column.secret() || table.state.secretNames().size() > 1);
    return Change.of(
        alter(table, "DROP COLUMN " + column.name()),
        state -> {
          state.columns.remove(column);
          state.policyFits &= !column.secret();
        });
  }

  private static Change widen(World world, Table table, Choices choices) {
    Column column = table.state.column("n");
    Choices.assume(column.type().equals("INTEGER"));
    return Change.of(
        alter(table, "ALTER COLUMN n TYPE BIGINT"),
        state ->
            state.columns.set(
                state.columns.indexOf(column), new Column(column.id(), "n", "BIGINT", false)));
  }

  private static Change changeNullability(World world, Table table, Choices choices) {
    return table.state.notNull.contains("note")
        ? Change.of(
            alter(table, "ALTER COLUMN note DROP NOT NULL"), state -> state.notNull.remove("note"))
        : Change.of(
            alter(table, "ALTER COLUMN note SET NOT NULL"), state -> state.notNull.add("note"));
  }

  static Change changeMetadata(World world, Table table, Choices choices) {
    String comment = " IS 'comment " + world.next() + "'";
    return Change.of(
        choices.oneOf(
            "COMMENT ON TABLE " + table.sqlName() + comment,
            "COMMENT ON COLUMN " + table.sqlName() + ".note" + comment,
            alter(
                table, "ALTER COLUMN note " + choices.oneOf("SET DEFAULT 'none'", "DROP DEFAULT")),
            alter(table, "SET (snapshot_retention_days = " + choices.between(1, 30) + ")"),
            alter(
                table,
                "SET ('write.delete.mode' = '"
                    + choices.oneOf("copy-on-write", "merge-on-read")
                    + "')")),
        state -> {});
  }

  /** Replaces a column by a copy, as the SQL reference recommends for a change of type. */
  static Change migrate(World world, Table table, Choices choices) {
    Column old = choices.percent(40) ? table.state.column("n") : movable(table, choices);
    Column copy =
        new Column(world.next(), old.name(), old.isMovable() ? "VARCHAR" : "BIGINT", old.secret());
    return Change.of(
        List.of(
            alter(table, "ADD COLUMN migrated " + copy.type()),
            "UPDATE " + table.sqlName() + " SET migrated = " + old.name(),
            alter(table, "DROP COLUMN " + old.name()),
            alter(table, "RENAME COLUMN migrated TO " + old.name())),
        state -> {
          state.copyValues(old, copy);
          state.columns.remove(old);
          state.columns.add(copy);
          state.policyFits &= !old.secret();
        });
  }

  static Column movable(Table table, Choices choices) {
    return choices.any(table.state.columns.stream().filter(Column::isMovable).toList());
  }

  static String freeName(Table table, boolean secret, Choices choices) {
    return choices.any(
        Stream.of("", "2", "3")
            .map(suffix -> (secret ? "secret" : "extra") + suffix)
            .filter(name -> !table.state.names().contains(name))
            .toList());
  }

  private static String alter(Table table, String clause) {
    return "ALTER TABLE " + table.sqlName() + " " + clause;
  }
}
