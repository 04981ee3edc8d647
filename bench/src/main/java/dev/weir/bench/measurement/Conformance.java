package dev.weir.bench.measurement;

import dev.weir.bench.BenchRun;
import dev.weir.bench.Line;
import dev.weir.bench.WeirTables;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.FlightDoor;
import dev.weir.bench.weir.RestClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether Weir answers as DuckDB does over the same files. Stateless. */
final class Conformance {
  private Conformance() {}

  /**
   * Loads the tables that are not there yet, and shows all of them to DuckDB.
   *
   * @param data has {@code TABLE.parquet} for each
   * @param primaryKeys of the tables
   */
  static void load(
      BenchRun run,
      RestClient rest,
      DuckPeer duck,
      Path data,
      Map<String, List<String>> primaryKeys)
      throws Exception {
    fill(run, rest, duck, data, primaryKeys, "");
    for (String table : primaryKeys.keySet()) {
      duck.view(table, WeirTables.filesOf(rest, table));
    }
  }

  /**
   * Loads the tables that are not there yet.
   *
   * @param suffix of their names
   */
  static void fill(
      BenchRun run,
      RestClient rest,
      DuckPeer duck,
      Path data,
      Map<String, List<String>> primaryKeys,
      String suffix)
      throws Exception {
    for (Map.Entry<String, List<String>> table : primaryKeys.entrySet()) {
      String name = table.getKey() + suffix;
      if (!WeirTables.exists(rest, name)) {
        run.report().progress("loading table " + name);
        Path file = data.resolve(table.getKey() + ".parquet");
        rest.run(
            "CREATE TABLE %s (%s, PRIMARY KEY (%s))"
                .formatted(name, duck.columnsOf(file), String.join(", ", table.getValue())));
        rest.upload("default." + name, file, "format=parquet");
      }
    }
  }

  /**
   * Asks both, and reports how many answers are equal.
   *
   * @param suite starts the line of the report
   */
  static void compare(
      BenchRun run, String suite, FlightDoor weir, DuckPeer duck, Map<String, String> statements)
      throws Exception {
    List<String> different = new ArrayList<>();
    for (Map.Entry<String, String> statement : statements.entrySet()) {
      Optional<String> difference;
      try {
        difference =
            weir.answer(statement.getValue()).differenceTo(duck.answer(statement.getValue()));
      } catch (RuntimeException refused) {
        difference = Optional.of(String.valueOf(refused.getMessage()));
      }
      difference.ifPresent(
          text -> {
            different.add(statement.getKey());
            run.report().progress(statement.getKey() + " differs: " + text);
          });
    }
    int equal = statements.size() - different.size();
    run.report()
        .add(
            Line.absolute(
                suite,
                equal + " of " + statements.size(),
                "all " + statements.size(),
                different.isEmpty()));
  }
}
