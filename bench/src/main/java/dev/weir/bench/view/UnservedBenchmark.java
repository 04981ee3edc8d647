package dev.weir.bench.view;

import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.PeerTables;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the cost of rollups to queries that none serves. The difference is smaller than a
 * machine's drift, so two servers take turns on each view.
 */
public final class UnservedBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.03);
  private static final String WHAT = "view that no rollup serves";

  @Override
  public String name() {
    return "views-unserved";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    SalesData data = SalesData.generate(run, run.choose(3_000_000, 30_000));
    Dashboard dashboard = SalesDashboards.details(run.choose(40, ViewTimes.SKIPPED + 1));
    SavedWeir saved = data.load("sales");
    SavedWeir control = data.load("control");
    WeirViews enabled = new WeirViews(dashboard);
    WeirViews disabled = new WeirViews(dashboard);
    BenchReport report = run.report();
    try (WeirInstance on = saved.start(Map.of());
        WeirInstance off = control.start(WeirSettings.NO_ROLLUPS);
        AutoCloseable _ = run.profile(on, name())) {
      off.process().awaitIdle();
      double onBefore = on.process().cpuSeconds();
      double offBefore = off.process().cpuSeconds();
      var unused =
          InterleavedTimer.collect(
              0,
              dashboard.values().size(),
              List.of(() -> turn(enabled, on), () -> turn(disabled, off)));
      report.add(
          BenchResult.ratio(
              WHAT + ", CPU time of all views and background work",
              cpuSince(on, onBefore),
              "without rollups",
              cpuSince(off, offBefore),
              Target.NONE));
    }
    enabled.print(report, "Weir");
    disabled.print(report, "Weir without rollups");
    enabled.requireNoRollup();
    Map<String, MaterializedResult> expected = new HashMap<>();
    new ViewComparison(run, saved, new PeerTables(run, data.files()), dashboard, List.of())
        .timeDuckDb(expected);
    enabled.check(report, WHAT, expected);
    disabled.check(report, WHAT + ", without rollups", expected);
    report.add(
        BenchResult.ratio(WHAT, enabled.median(), "without rollups", disabled.median(), TARGET));
  }

  private static long turn(WeirViews views, WeirInstance weir) throws Exception {
    long nanos = views.next(weir);
    weir.process().awaitIdle();
    return nanos;
  }

  private static Quantity cpuSince(WeirInstance weir, double seconds) {
    return Quantity.ofNanos((weir.process().cpuSeconds() - seconds) * 1e9);
  }
}
