package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** DML and loads. */
final class RowOperations {
  static final List<Operation> ALL =
      List.of(
          Operation.changing("insert", 4, RowOperations::insert),
          Operation.changing("insertFromTarget", 1, RowOperations::insertCount),
          Operation.changing("update", 2, RowOperations::update),
          Operation.changing("updateAll", 1, RowOperations::updateAll),
          Operation.changing("delete", 2, RowOperations::delete),
          Operation.changing("upsert", 3, RowOperations::upsert),
          Operation.changing("merge", 1, RowOperations::merge),
          Operation.changing("truncate", 1, RowOperations::truncate),
          new Operation("load", 3, RowOperations::load),
          new Operation("violateConstraint", 2, RowOperations::violateConstraint));

  private RowOperations() {}

  static Change insert(World world, Table table, Choices choices) {
    return insertKeys(world, table, LongStream.of(world.next(), world.next()));
  }

  static Change insertKeys(World world, Table table, LongStream keys) {
    List<Row> rows = keys.mapToObj(key -> Row.generate(world, table.state, key)).toList();
    return Change.of(
        "INSERT INTO "
            + table.sqlName()
            + " VALUES "
            + rows.stream().map(Row::tuple).collect(Collectors.joining(", ")),
        state -> rows.forEach(state::put));
  }

  /** Inserts a row that records how many rows the statement saw. */
  static Change insertCount(World world, Table table, Choices choices) {
    Row row = Row.generate(world, table.state, world.next());
    return Change.of(
        "INSERT INTO %1$s SELECT %2$s FROM %1$s"
            .formatted(table.sqlName(), row.literals(Map.of("n", "count(*)"))),
        state -> {
          long count = state.rows.size();
          state.put(row);
          state.rows.get(row.key()).put(state.column("n").id(), count);
        });
  }

  static Change update(World world, Table table, Choices choices) {
    long key = choices.key();
    return Change.of(
        "UPDATE " + table.sqlName() + " SET n = n + 1 WHERE id = " + key,
        state -> state.increment(key));
  }

  static Change updateAll(World world, Table table, Choices choices) {
    return Change.of(
        "UPDATE " + table.sqlName() + " SET n = n + 1",
        state -> state.rows.keySet().forEach(state::increment));
  }

  static Change delete(World world, Table table, Choices choices) {
    long key = choices.key();
    return Change.of(
        "DELETE FROM " + table.sqlName() + " WHERE id = " + key, state -> state.rows.remove(key));
  }

  static Change upsert(World world, Table table, Choices choices) {
    Choices.assume(table.state.keyed);
    Row row = Row.generate(world, table.state, choices.key());
    String into = "INTO " + table.sqlName() + " VALUES " + row.tuple();
    return choices.percent(50)
        ? Change.of("INSERT OR REPLACE " + into, state -> state.put(row))
        : Change.of(
            "INSERT " + into + " ON CONFLICT (id) DO UPDATE SET n = n + 1", incrementOrInsert(row));
  }

  static Change merge(World world, Table table, Choices choices) {
    Row row = Row.generate(world, table.state, choices.key());
    return Change.of(
        "MERGE INTO %s t USING (VALUES (%d)) s(k) ON t.id = s.k"
                .formatted(table.sqlName(), row.key())
            + " WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT VALUES "
            + row.tuple(),
        incrementOrInsert(row));
  }

  private static Consumer<TableState> incrementOrInsert(Row row) {
    return state -> {
      if (state.rows.containsKey(row.key())) {
        state.increment(row.key());
      } else {
        state.put(row);
      }
    };
  }

  private static Change truncate(World world, Table table, Choices choices) {
    Choices.assume(!table.state.rows.isEmpty());
    return Change.of(
        "TRUNCATE " + table.sqlName(),
        state -> {
          state.rows.clear();
          state.tombstones.clear();
          state.loaded = false;
        });
  }

  /** Loads a row under a fixed load ID, which adds it only if the ID is unused. */
  private static void load(World world, Choices choices) {
    Table table = world.table(choices);
    Row row = Row.generate(world, table.state, world.next());
    String path = "uploads/" + table.sqlName() + "?format=json&loadId=daily";
    world.admin.awaitQuery(world.admin.send("POST", path, row.json())).require();
    if (!table.state.loaded) {
      table.state.put(row);
      table.state.loaded = true;
    }
    table.verify();
  }

  private static void violateConstraint(World world, Choices choices) {
    Table table = world.table(choices);
    TableState state = table.state;
    String values =
        state.keyed && choices.percent(50)
            ? Row.generate(world, state, choices.any(state.rows.keySet())).literals(Map.of())
            : Row.generate(world, state, world.next())
                .literals(Map.of(choices.any(state.notNull), "NULL"));
    Response response =
        world.admin.execute("INSERT INTO " + table.sqlName() + " VALUES (" + values + ")");
    Violation.check(
        !response.okOr("PRIMARY_KEY_DUPLICATE", "NULL_NOT_ALLOWED"),
        "a constraint was not enforced",
        values);
    table.verify();
  }
}
