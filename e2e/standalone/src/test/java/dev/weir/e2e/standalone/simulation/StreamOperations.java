package dev.weir.e2e.standalone.simulation;

import java.util.List;

/** Streamed rows, which the model applies as soon as they are acknowledged. */
final class StreamOperations {
  static final List<Operation> ALL =
      List.of(
          committing("streamUpsert", 5, StreamOperations::upsert),
          committing("streamDelete", 4, StreamOperations::delete),
          committing("streamLateRow", 8, StreamOperations::lateRow));

  private StreamOperations() {}

  private static Operation committing(String name, int weight, Change.Generator generator) {
    return new Operation(
        name,
        weight,
        (world, choices) -> {
          Table table = world.table(choices);
          generator.generate(world, table, choices).commit(world, table);
        });
  }

  /** Sometimes sends two batches: the first starts a commit, and the second waits for the next. */
  static void maybeLeaveBacklog(World world, Table table, Choices choices) {
    if (choices.percent(12) && table.state.keyed) {
      upsert(world, table, choices).commit(world, table);
      upsert(world, table, choices).commit(world, table);
    }
  }

  static Change upsert(World world, Table table, Choices choices) {
    Choices.assume(table.state.keyed);
    return upsertOf(Row.generate(world, table.state, choices.key()));
  }

  static Change delete(World world, Table table, Choices choices) {
    Choices.assume(table.state.keyed);
    long key = choices.key();
    long version = world.next();
    return Change.streamed(
        "{\"id\": %d, \"ver\": %d, \"_op\": \"delete\"}".formatted(key, version),
        state -> {
          if (version >= state.version(key)) {
            state.rows.remove(key);
            if (state.versioned) {
              state.tombstones.put(key, version);
            }
          }
        });
  }

  /** Sends a row whose version just wins or just loses against the key's row or tombstone. */
  private static Change lateRow(World world, Table table, Choices choices) {
    long key = choices.key();
    long version = table.state.version(key);
    Choices.assume(version > 0);
    return upsertOf(Row.generate(table.state, key, version - choices.between(0, 1), world.next()));
  }

  private static Change upsertOf(Row row) {
    return Change.streamed(
        row.json(),
        state -> {
          if (row.version() >= state.version(row.key())) {
            state.put(row);
          }
        });
  }
}
