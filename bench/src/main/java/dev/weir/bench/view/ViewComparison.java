package dev.weir.bench.view;

import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.PeerTables;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.peer.PythonPeer;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Times the same views and commits on Weir and its peers. Each engine runs all its views without a
 * pause while the others are stopped. Turns would let Weir's background work slow a peer, and would
 * give Weir free time to fill its caches.
 *
 * @param commits the commit before each view; empty for a static table
 */
record ViewComparison(
    BenchRun run, SavedWeir saved, PeerTables peers, Dashboard dashboard, List<Commit> commits) {

  /**
   * Reports the ratios, and returns Weir's median with rollups.
   *
   * @param name the name of the profiles
   * @param portable whether ClickHouse can run the queries
   */
  Quantity report(String name, String what, Target target, boolean portable) throws Exception {
    BenchReport report = run.report();
    Map<String, MaterializedResult> expected = new HashMap<>();
    WeirViews weir = timeWeir(name, Map.of());
    weir.print(report, "Weir");
    Quantity duck = timeDuckDb(expected);
    weir.check(report, what, expected);
    report.add(BenchResult.ratio(what, weir.median(), "DuckDB", duck, target));
    if (run.targetsOnly()) {
      return weir.median();
    }
    WeirViews scans = timeWeir(name + "-no-rollups", WeirSettings.NO_ROLLUPS);
    scans.print(report, "Weir without rollups");
    scans.requireNoRollup();
    scans.check(report, what + ", without rollups", expected);
    report.add(
        BenchResult.ratio(what + ", without rollups", scans.median(), "DuckDB", duck, Target.NONE));
    if (portable) {
      Quantity clickHouse = timeClickHouse(expected);
      report.add(BenchResult.ratio(what, weir.median(), "ClickHouse", clickHouse, Target.NONE));
      report.add(
          BenchResult.ratio(
              what + ", without rollups", scans.median(), "ClickHouse", clickHouse, Target.NONE));
    }
    return weir.median();
  }

  private WeirViews timeWeir(String name, Map<String, String> settings) throws Exception {
    WeirViews views = new WeirViews(dashboard);
    try (WeirInstance weir = saved.start(settings);
        AutoCloseable _ = run.profile(weir, name)) {
      weir.process().awaitIdle();
      for (int view = 0; view < dashboard.values().size(); view++) {
        if (!commits.isEmpty()) {
          weir.rest().run(commits.get(view).sql());
        }
        views.next(weir);
      }
    }
    return views;
  }

  /** Returns DuckDB's median, and adds its result of each query to {@code results}. */
  Quantity timeDuckDb(Map<String, MaterializedResult> results) throws Exception {
    ViewTimes times = new ViewTimes();
    try (DuckPeer duck = peers.openDuckDb()) {
      for (int view = 0; view < dashboard.values().size(); view++) {
        if (!commits.isEmpty()) {
          duck.run(commits.get(view).sql());
        }
        long nanos = 0;
        for (String query : dashboard.queries(view)) {
          MaterializedResult result = new MaterializedResult();
          nanos +=
              InterleavedTimer.time(() -> duck.execute(query, result::add))
                  - result.conversionNanos();
          results.put(query, result);
        }
        times.add(nanos);
      }
    }
    times.print(run.report(), "DuckDB");
    return times.median();
  }

  private Quantity timeClickHouse(Map<String, MaterializedResult> expected) throws IOException {
    ViewTimes times = new ViewTimes();
    try (PythonPeer peer = peers.openClickHouse()) {
      for (int view = 0; view < dashboard.values().size(); view++) {
        if (!commits.isEmpty()) {
          peer.require(commits.get(view).clickHouseSql());
        }
        long nanos = 0;
        for (String query : dashboard.queries(view)) {
          PythonPeer.Outcome outcome = peer.require(query);
          Optional<String> difference =
              expected.get(query).differenceToSums(outcome.rows(), outcome.sums());
          if (difference.isPresent()) {
            throw new IOException(
                "ClickHouse's result differs: " + difference.get() + ": " + query);
          }
          nanos += outcome.nanos();
        }
        times.add(nanos);
      }
    }
    times.print(run.report(), "ClickHouse");
    return times.median();
  }
}
