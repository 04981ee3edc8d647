package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.WeirTables;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs twelve BI queries on flights through the chart endpoint. Compares uncached requests with
 * plain DuckDB on the same files, and cached requests with the baseline.
 */
public final class ChartsBenchmark implements Benchmark {
  private static final Target UNCACHED_TARGET = Target.atMost(1.05);
  private static final String UNCACHED = "{\"filters\":{},\"refresh\":true}";
  private static final String CACHED = "{\"filters\":{}}";

  @Override
  public String name() {
    return "charts";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> statements = BenchQueries.bi();
    Set<String> names = statements.keySet();
    WeirInstance weir = run.current(WeirSettings.NO_ROLLUPS);
    Baseline baseline = run.baseline(WeirSettings.NO_ROLLUPS);
    BiDashboard.save(weir.rest(), statements);
    baseline.run(earlier -> BiDashboard.save(earlier.rest(), statements));
    try (DuckPeer duck = new DuckPeer(run.allocator())) {
      duck.createView("flights", WeirTables.filesOf(weir.rest(), "flights"));
      Map<String, MaterializedResult> expected = ConformanceCheck.expected(duck, statements);
      ConformanceCheck.report(
          run, "chart results equal to DuckDB's", names, comparison(weir, expected));
      baseline.run(earlier -> ConformanceCheck.require(names, comparison(earlier, expected)));
      List<String> paths = names.stream().map(BiDashboard::path).toList();
      // The throughput runs first, because it also warms up the JIT for the other measurements.
      new CachedChartThroughput(run, paths, CACHED).compare(weir, baseline);
      compareCached(run, weir, baseline, paths);
      ConformanceCheck.report(
          run, "cached chart results equal to DuckDB's", names, comparison(weir, expected));
      compareUncached(run, weir, baseline, duck, statements);
    }
  }

  private static ConformanceCheck.Comparison comparison(
      WeirInstance weir, Map<String, MaterializedResult> expected) {
    return name -> {
      byte[] response = weir.charts().post(BiDashboard.path(name), CACHED);
      MaterializedResult rows = expected.get(name);
      return rows.parse(JsonMappers.STRICT.readTree(response).path("rows")).differenceTo(rows);
    };
  }

  private static void compareCached(
      BenchRun run, WeirInstance weir, Baseline baseline, List<String> paths) throws Exception {
    Baseline.TimedStep pass =
        instance ->
            InterleavedTimer.time(
                    () -> {
                      for (String path : paths) {
                        instance.charts().postCached(path, CACHED);
                      }
                    })
                / paths.size();
    List<Samples> samples =
        InterleavedTimer.collect(
            run.choose(10, 0),
            run.choose(100, 1),
            List.of(() -> pass.measure(weir), baseline.probe(pass)));
    baseline.report(
        "chart endpoint, cached, latency with one client",
        Quantity.medianOf(samples.get(0)),
        Quantity.medianOf(samples.get(1)),
        Map.of());
  }

  private static void compareUncached(
      BenchRun run,
      WeirInstance weir,
      Baseline baseline,
      DuckPeer duck,
      Map<String, String> statements)
      throws Exception {
    List<Quantity> sums =
        QuerySetTimer.sumOfMedians(
            run,
            statements.keySet(),
            3,
            7,
            List.of(
                name -> refresh(weir, name),
                name -> duck.execute(statements.get(name), batch -> {}),
                name -> baseline.run(earlier -> refresh(earlier, name))));
    String what = "chart endpoint, uncached, sum of 12 medians";
    run.report()
        .add(
            BenchResult.ratio(
                what, sums.get(0), "DuckDB on the same files", sums.get(1), UNCACHED_TARGET));
    baseline.compare(what, sums.get(0), sums.get(2));
  }

  private static void refresh(WeirInstance weir, String name) throws IOException {
    weir.charts().post(BiDashboard.path(name), UNCACHED);
    if (weir.charts().cacheHit()) {
      throw new IOException("a chart request with refresh=true was served from the cache");
    }
  }
}
