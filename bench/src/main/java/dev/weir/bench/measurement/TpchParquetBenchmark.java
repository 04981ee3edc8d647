package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Times the 22 TPC-H queries without the hot tier and rollups, against DuckDB on Weir's data files.
 */
public final class TpchParquetBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.05);
  private static final int ROUNDS = 3;

  @Override
  public String name() {
    return "tpch-parquet";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
    Set<String> names = statements.keySet();
    Path data = TpchData.directory(run.cache(), run.tpchScale());
    WeirInstance weir = run.current(WeirSettings.PARQUET_ONLY);
    Baseline baseline = run.baseline(WeirSettings.PARQUET_ONLY);
    try (DuckPeer duck = new DuckPeer(run.allocator())) {
      ConformanceCheck.load(run, weir.rest(), duck, data, TpchData.PRIMARY_KEYS);
      Map<String, MaterializedResult> expected = ConformanceCheck.expected(duck, statements);
      ConformanceCheck.report(
          run,
          "TPC-H results equal to DuckDB's, from Parquet",
          names,
          ConformanceCheck.uncached(weir.flight(), statements, expected));
      baseline.run(
          earlier -> {
            ConformanceCheck.loadMissing(
                run, earlier.rest(), duck, data, TpchData.PRIMARY_KEYS, "");
            ConformanceCheck.require(
                names, ConformanceCheck.uncached(earlier.flight(), statements, expected));
          });
      weir.process().awaitIdle();
      List<Quantity> sums =
          QuerySetTimer.sumOfMedians(
              run,
              names,
              0,
              ROUNDS,
              List.of(
                  QuerySetTimer.uncached(weir.flight(), statements),
                  name -> duck.execute(statements.get(name), batch -> {}),
                  name ->
                      baseline.run(
                          earlier ->
                              QuerySetTimer.uncached(earlier.flight(), statements).run(name))));
      String what = "TPC-H SF%s, from Parquet, sum of 22 medians".formatted(run.tpchScale());
      run.report()
          .add(
              BenchResult.ratio(
                  what, sums.get(0), "DuckDB on the same files", sums.get(1), TARGET));
      baseline.compare(what, sums.get(0), sums.get(2));
    }
  }
}
