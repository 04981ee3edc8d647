package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.PeerTables;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.UndisturbedTimer;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Times the 22 TPC-H queries through Flight SQL against DuckDB's native tables, without rollups,
 * after three passes and an idle minute.
 */
public final class TpchBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.25);
  private static final int FIRST_PASSES = 3;
  private static final int IDLE_SECONDS = 60;
  private static final int ROUNDS = 3;

  /** Tables with fewer than 100 rows, of which 1% cannot be deleted. */
  private static final Set<String> TINY = Set.of("nation", "region");

  private final boolean changed;

  /**
   * Creates the benchmark.
   *
   * @param changed whether each table first gains a column and loses 1% of its rows
   */
  public TpchBenchmark(boolean changed) {
    this.changed = changed;
  }

  @Override
  public String name() {
    return changed ? "tpch-changed" : "tpch";
  }

  @Override
  public boolean onlyOnRequest() {
    return changed;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Path data = TpchData.directory(run.cache(), run.tpchScale());
    try (DuckPeer duck = new PeerTables(run, TpchData.files(data)).openDuckDb()) {
      WeirInstance weir = run.current(WeirSettings.NO_ROLLUPS);
      Baseline baseline = run.baseline(WeirSettings.NO_ROLLUPS);
      List<String> changes = changed ? changes() : List.of();
      for (String change : changes) {
        duck.run(change);
      }
      duck.run("CHECKPOINT");
      Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
      Suite suite = new Suite(run, statements, ConformanceCheck.expected(duck, statements));
      Baseline.Step prepare =
          instance -> {
            ConformanceCheck.loadMissing(
                run, instance.rest(), duck, data, TpchData.PRIMARY_KEYS, "");
            for (String change : changes) {
              instance.rest().run(change);
            }
          };
      String what =
          "TPC-H SF" + run.tpchScale() + (changed ? " with a new column and 1% deleted" : "");
      try {
        baseline.run(prepare);
        baseline.run(earlier -> suite.firstPasses(what + " on " + earlier.build().name(), earlier));
        prepare.run(weir);
        suite.firstPasses(what, weir);
        Thread.sleep(Duration.ofSeconds(run.choose(IDLE_SECONDS, 0)));
        try (AutoCloseable _ = run.profile(weir, name())) {
          suite.compare(what, weir, baseline, duck);
        }
      } finally {
        if (changed) {
          drop(weir);
          baseline.run(TpchBenchmark::drop);
        }
      }
    }
  }

  private static List<String> changes() {
    List<String> changes = new ArrayList<>();
    TpchData.PRIMARY_KEYS.forEach(
        (table, key) -> {
          changes.add("ALTER TABLE %s ADD COLUMN %<s_note VARCHAR".formatted(table));
          if (!TINY.contains(table)) {
            changes.add(
                "DELETE FROM %s WHERE hash(%s) %% 100 = 0"
                    .formatted(table, String.join(", ", key)));
          }
        });
    return changes;
  }

  /** Drops the changed tables, so that later benchmarks load the original rows. */
  private static void drop(WeirInstance weir) throws IOException {
    for (String table : TpchData.PRIMARY_KEYS.keySet()) {
      weir.rest().run("DROP TABLE IF EXISTS " + table);
    }
  }

  /** Runs the query with a given name and returns its duration in nanoseconds. */
  private interface TimedQuery {
    long measure(String name) throws Exception;
  }

  private record Suite(
      BenchRun run, Map<String, String> statements, Map<String, MaterializedResult> expected) {
    void firstPasses(String what, WeirInstance weir) throws Exception {
      for (int pass = 1; pass <= run.choose(FIRST_PASSES, 1); pass++) {
        long nanos = pass(timed(weir), new HashMap<>());
        run.report().add(BenchResult.info(what + ", pass " + pass, Quantity.ofNanos(nanos).text()));
      }
    }

    void compare(String what, WeirInstance weir, Baseline baseline, DuckPeer duck)
        throws Exception {
      Map<String, List<Long>> own = new HashMap<>();
      Map<String, List<Long>> peer = new HashMap<>();
      Map<String, List<Long>> earlier = new HashMap<>();
      for (int round = 0; round < run.choose(ROUNDS, 1); round++) {
        pass(timed(weir), own);
        weir.process().awaitIdle();
        pass(
            name ->
                UndisturbedTimer.time(
                    weir.process(), () -> duck.execute(statements.get(name), batch -> {})),
            peer);
        baseline.run(
            instance -> {
              pass(timed(instance), earlier);
              instance.process().awaitIdle();
            });
      }
      Set<String> names = statements.keySet();
      for (String name : names) {
        run.report()
            .progress(
                "  %s Weir %s, DuckDB %s"
                    .formatted(
                        name, samples(own.get(name)).millis(), samples(peer.get(name)).millis()));
      }
      // An earlier check would be a further warm-up pass.
      ConformanceCheck.report(
          run,
          what + ": results equal to DuckDB's",
          names,
          ConformanceCheck.uncached(weir.flight(), statements, expected));
      baseline.run(
          instance ->
              ConformanceCheck.require(
                  names, ConformanceCheck.uncached(instance.flight(), statements, expected)));
      String settled = what + ", after three passes and an idle minute";
      run.report()
          .add(
              BenchResult.ratio(
                  settled, sumOfMedians(own), "native DuckDB tables", sumOfMedians(peer), TARGET));
      baseline.compare(settled, sumOfMedians(own), sumOfMedians(earlier));
    }

    private TimedQuery timed(WeirInstance weir) {
      QuerySetTimer.Engine engine = QuerySetTimer.uncached(weir.flight(), statements);
      return name -> InterleavedTimer.time(() -> engine.run(name));
    }

    /** Adds the duration of each query to {@code times}, and returns their sum. */
    private long pass(TimedQuery query, Map<String, List<Long>> times) throws Exception {
      long total = 0;
      for (String name : statements.keySet()) {
        long nanos = query.measure(name);
        times.computeIfAbsent(name, _ -> new ArrayList<>()).add(nanos);
        total += nanos;
      }
      return total;
    }
  }

  private static Quantity sumOfMedians(Map<String, List<Long>> times) {
    return Quantity.ofNanos(
        times.values().stream().mapToDouble(each -> samples(each).median()).sum());
  }

  private static Samples samples(List<Long> nanos) {
    return Samples.of(nanos.stream().mapToLong(Long::longValue).toArray());
  }
}
