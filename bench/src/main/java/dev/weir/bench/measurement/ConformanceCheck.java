package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.WeirTables;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that Weir returns the same results as DuckDB on the same files. Stateless. */
final class ConformanceCheck {
  private ConformanceCheck() {}

  /**
   * Loads missing tables into Weir and creates a DuckDB view over each table's files.
   *
   * @param data directory that contains {@code TABLE.parquet} for each table
   * @param primaryKeys primary key columns by table name
   */
  static void load(
      BenchRun run, BenchApi rest, DuckPeer duck, Path data, Map<String, List<String>> primaryKeys)
      throws Exception {
    loadMissing(run, rest, duck, data, primaryKeys, "");
    for (String table : primaryKeys.keySet()) {
      duck.createView(table, WeirTables.filesOf(rest, table));
    }
  }

  /**
   * Loads missing tables into Weir.
   *
   * @param suffix appended to each table name
   */
  static void loadMissing(
      BenchRun run,
      BenchApi rest,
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
   * Runs each query on both engines and reports how many results are equal.
   *
   * @param suite label of the report line
   */
  static void compare(
      BenchRun run,
      String suite,
      BenchFlightClient weir,
      DuckPeer duck,
      Map<String, String> statements)
      throws Exception {
    List<String> different = new ArrayList<>();
    for (Map.Entry<String, String> statement : statements.entrySet()) {
      Optional<String> difference;
      try {
        difference =
            weir.query(statement.getValue()).differenceTo(duck.query(statement.getValue()));
      } catch (RuntimeException failure) {
        difference = Optional.of(String.valueOf(failure.getMessage()));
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
            BenchResult.absolute(
                suite,
                equal + " of " + statements.size(),
                "all " + statements.size(),
                different.isEmpty()));
  }
}
