package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Aggregates of a table that is large enough for rollups, through commits, restarts and policies.
 * Rollups are built in the background, so every response is checked until one has used a rollup.
 */
final class RollupOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("changeUnderRollup", 1, RollupOperations::change),
          new Operation("joinRollup", 1, RollupOperations::join));

  private static final int KEYS = 16;
  private static final long ROWS_PER_KEY = 32_000;

  private RollupOperations() {}

  /** A fact table, whose column k refers to the keys of the protected tables. */
  private static final class Facts implements World.FamilyModel {
    final String name;
    final Map<Long, Long> rowsByKey = new TreeMap<>();

    /** The rows from this ID on still have their initial key, which is the ID modulo KEYS. */
    long firstUnchangedId;

    Facts(World world) {
      name = world.sandbox + ".rollup_facts";
      world
          .admin
          .execute(
              "CREATE TABLE %s AS SELECT range AS id, range %% %d AS k FROM range(%d)"
                  .formatted(name, KEYS, KEYS * ROWS_PER_KEY))
          .require();
      LongStream.range(0, KEYS).forEach(key -> rowsByKey.put(key, ROWS_PER_KEY));
      verify(world);
    }

    static Facts of(World world) {
      return world.model(Facts.class, () -> new Facts(world));
    }

    /** Removes one row of each key from the model, and returns the condition that selects them. */
    String takeRows() {
      rowsByKey.replaceAll((key, rows) -> rows - 1);
      firstUnchangedId += KEYS;
      return "id BETWEEN %d AND %d".formatted(firstUnchangedId - KEYS, firstUnchangedId - 1);
    }

    @Override
    public void verify(World world) {
      awaitRollup(world, "SELECT k, count(*) FROM " + name + " GROUP BY k", rowsByKey);
    }
  }

  private static void change(World world, Choices choices) {
    Facts facts = Facts.of(world);
    long key = choices.key();
    String sql =
        switch (choices.between(0, 4)) {
          case 0 -> {
            facts.rowsByKey.merge(key, 1L, Long::sum);
            yield "INSERT INTO @ (id, k) VALUES (-1, " + key + ")";
          }
          case 1 -> {
            facts.rowsByKey.merge(key, (long) KEYS, Long::sum);
            yield "UPDATE @ SET k = " + key + " WHERE " + facts.takeRows();
          }
          case 2 -> "DELETE FROM @ WHERE " + facts.takeRows();
          case 3 -> "ALTER TABLE @ ADD COLUMN c" + world.next() + " INTEGER";
          default -> "OPTIMIZE TABLE @";
        };
    world.admin.execute(sql.replace("@", facts.name)).require();
    facts.verify(world);
  }

  /** A rollup that the administrator's queries built must not show hidden rows to another user. */
  private static void join(World world, Choices choices) {
    Table table = world.table(choices);
    Client restricted = world.restrictedUser(choices);
    Facts facts = Facts.of(world);
    table.awaitBacklog();
    String sql =
        "SELECT k, count(d.id) FROM %s LEFT JOIN %s d ON d.id = k GROUP BY k"
            .formatted(facts.name, table.sqlName());
    Map<Long, Long> expected = new TreeMap<>(facts.rowsByKey);
    expected.replaceAll((key, rows) -> table.state.rows.containsKey(key) ? rows : 0);
    awaitRollup(world, sql, expected);

    Response response = uncached(restricted, sql);
    world.conclusive = response.okOr(ViewOperations.UNREADABLE);
    if (world.conclusive) {
      expected.replaceAll((key, rows) -> Row.isVisible(key) ? rows : 0);
      Violation.checkRows(response.rows(), render(expected), "an aggregate ignores a row filter");
      Violation.check(
          response.body().at("/stats/rollup").isMissingNode(),
          "a rollup is reported under a row filter",
          response);
    }
  }

  private static void awaitRollup(World world, String sql, Map<Long, Long> expected) {
    // A rollup with fewer than two hits is rebuilt only after many more misses.
    for (int hits = 0; hits < 2; hits++) {
      Violation.await(
          () -> {
            Response response = uncached(world.admin, sql);
            Violation.checkRows(
                response.rows(), render(expected), "an aggregate differs from the model");
            return response;
          },
          response -> response.body().at("/stats/rollup/used").asBoolean(),
          "a repeated aggregate uses no rollup");
    }
  }

  private static Response uncached(Client user, String sql) {
    return user.run(sql, Map.of("cache", false), true);
  }

  private static List<String> render(Map<Long, Long> rowsByKey) {
    return rowsByKey.entrySet().stream().map(row -> row.getKey() + "|" + row.getValue()).toList();
  }
}
