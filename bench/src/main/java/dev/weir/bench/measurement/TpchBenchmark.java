package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.WeirTables;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.contracts.files.UncheckedIo;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Times the 22 TPC-H queries through Flight SQL in three states, the warm ones against DuckDB:
 *
 * <ol>
 *   <li>Warm, with the hot tier (Weir's cache of frequently read columns) disabled. Both engines
 *       read Weir's data files.
 *   <li>The first passes after a restart with default settings, without any warm-up.
 *   <li>Warm, with a populated hot tier. DuckDB reads its native tables.
 * </ol>
 */
public final class TpchBenchmark implements Benchmark {
  static final Map<String, String> HOT_TIER_DISABLED = Map.of("WEIR_HOT_BYTES", "0");

  private static final Target TARGET = Target.atMost(1.05);
  private static final int ROUNDS = 5;
  private static final int WARMUP_CALLS = 1_000;
  private static final int FIRST_PASSES = 10;

  /** A build whose hot tier is still empty after this many passes has none. */
  private static final int EMPTY_PASSES_MAX = 60;

  private static final Duration POPULATE_TIME_MAX = Duration.ofMinutes(2);

  @Override
  public String name() {
    return "tpch";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
    Path data = TpchData.directory(run.cache(), run.tpchScale());
    // A quick run does not restart Weir to disable the hot tier, because the freshly loaded tables
    // are not in the hot tier yet anyway.
    Map<String, String> settings = run.quick() ? Map.of() : HOT_TIER_DISABLED;
    Path database = run.createDirectory("duckdb").resolve("tpch.duckdb");
    try (DuckPeer files = new DuckPeer(run.allocator());
        DuckPeer tables = DuckPeer.inFile(run.allocator(), database)) {
      WeirInstance weir = run.current(settings);
      Baseline baseline = run.baseline(settings);
      Baseline.Step load =
          instance ->
              ConformanceCheck.loadMissing(
                  run, instance.rest(), files, data, TpchData.PRIMARY_KEYS, "");
      load.run(weir);
      baseline.run(load);
      for (String table : TpchData.PRIMARY_KEYS.keySet()) {
        List<Path> dataFiles = WeirTables.filesOf(weir.rest(), table);
        files.createView(table, dataFiles);
        tables.createTable(table, dataFiles);
      }
      tables.run("CHECKPOINT");
      Suite suite = new Suite(run, statements, ConformanceCheck.expected(files, statements));
      suite.compare("from Parquet", weir, baseline, "DuckDB on the same files", files);

      weir = run.current();
      suite.timeFirstPasses(weir);
      baseline = run.baseline();
      populateHotTier(run, weir, statements);
      baseline.run(earlier -> populateHotTier(run, earlier, statements));
      suite.compare("hot tier", weir, baseline, "native DuckDB tables", tables);
    }
  }

  private record Suite(
      BenchRun run, Map<String, String> statements, Map<String, MaterializedResult> expected) {
    /** Reports the warm duration of all queries against the peer's. */
    void compare(String mode, WeirInstance weir, Baseline baseline, String peerName, DuckPeer peer)
        throws Exception {
      Set<String> names = statements.keySet();
      ConformanceCheck.report(
          run, "TPC-H results equal to DuckDB's, " + mode, names, comparison(weir));
      baseline.run(earlier -> ConformanceCheck.require(names, comparison(earlier)));
      warmUp(weir, baseline, peer);
      List<Quantity> sums =
          QuerySetTimer.sumOfMedians(
              run,
              names,
              1,
              ROUNDS,
              List.of(
                  engine(weir),
                  name -> peer.execute(statements.get(name), batch -> {}),
                  name -> baseline.run(earlier -> engine(earlier).run(name))));
      String what = "TPC-H SF%s, %s, sum of 22 medians".formatted(run.tpchScale(), mode);
      run.report().add(BenchResult.ratio(what, sums.get(0), peerName, sums.get(1), TARGET));
      baseline.compare(what, sums.get(0), sums.get(2));
    }

    /**
     * Times whole passes on a process that has just started. They run back to back, because a
     * peer's turn would give Weir free time to fill the hot tier and to compile its code. No ratio
     * is reported, because the machine's load may have changed since DuckDB was timed.
     */
    void timeFirstPasses(WeirInstance weir) throws Exception {
      QuerySetTimer.Engine engine = engine(weir);
      for (int pass = 1; pass <= run.choose(FIRST_PASSES, 2); pass++) {
        long nanos =
            InterleavedTimer.time(
                () -> {
                  for (String name : statements.keySet()) {
                    engine.run(name);
                  }
                });
        run.report()
            .add(
                BenchResult.info(
                    "TPC-H SF%s, no warm-up, pass %d".formatted(run.tpchScale(), pass),
                    Quantity.ofNanos(nanos).text()));
      }
    }

    private ConformanceCheck.Comparison comparison(WeirInstance weir) {
      return ConformanceCheck.uncached(weir.flight(), statements, expected);
    }

    private QuerySetTimer.Engine engine(WeirInstance weir) {
      return QuerySetTimer.uncached(weir.flight(), statements);
    }

    /** Runs a cheap query often, so that the JIT compiles the request path in every JVM. */
    private void warmUp(WeirInstance weir, Baseline baseline, DuckPeer peer) throws Exception {
      String cheap = "SELECT r_name, count(*) FROM region GROUP BY 1";
      UncachedQuery uncached = new UncachedQuery(cheap);
      for (int call = 0; call < run.choose(WARMUP_CALLS, 1); call++) {
        weir.flight().execute(uncached.next(), batch -> {});
        peer.execute(cheap, batch -> {});
        baseline.run(earlier -> earlier.flight().execute(uncached.next(), batch -> {}));
      }
      weir.process().awaitIdle();
      baseline.run(earlier -> earlier.process().awaitIdle());
    }
  }

  /**
   * Explains the queries until their data is in the hot tier. EXPLAIN counts as a read, and some
   * columns are loaded only after hundreds of reads.
   */
  private static void populateHotTier(
      BenchRun run, WeirInstance weir, Map<String, String> statements) throws Exception {
    Instant end = Instant.now().plus(run.quick() ? Duration.ZERO : POPULATE_TIME_MAX);
    Map<String, String> cold = new TreeMap<>(statements);
    int passes = 0;
    do {
      cold.keySet().retainAll(listColdQueries(weir.rest(), cold));
      passes++;
    } while (!cold.isEmpty()
        && Instant.now().isBefore(end)
        && (passes < EMPTY_PASSES_MAX || weir.rest().metric("weir_hot_bytes") > 0));
    run.report()
        .add(
            BenchResult.info(
                "TPC-H, passes of EXPLAIN to fill the hot tier of " + weir.build().name(),
                "%d; %d queries still read data files".formatted(passes, cold.size())));
  }

  private static List<String> listColdQueries(BenchApi rest, Map<String, String> statements) {
    return List.copyOf(statements.keySet()).parallelStream()
        .filter(name -> readsDataFiles(rest, statements.get(name)))
        .toList();
  }

  private static boolean readsDataFiles(BenchApi rest, String sql) {
    return UncheckedIo.call(() -> rest.rows("EXPLAIN " + sql))
        .valueStream()
        .map(line -> line.get(0).asText())
        .anyMatch(text -> text.contains(": snapshot=") && !text.endsWith(", hot"));
  }
}
