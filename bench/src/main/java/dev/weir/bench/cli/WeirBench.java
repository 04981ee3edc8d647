package dev.weir.bench.cli;

import dev.weir.bench.BenchOptions;
import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.measurement.BucketBenchmark;
import dev.weir.bench.measurement.CatalogBenchmark;
import dev.weir.bench.measurement.ChartsBenchmark;
import dev.weir.bench.measurement.CloneBenchmark;
import dev.weir.bench.measurement.DialectBenchmark;
import dev.weir.bench.measurement.ExecuteManyBenchmark;
import dev.weir.bench.measurement.ExternalJoinBenchmark;
import dev.weir.bench.measurement.FairnessBenchmark;
import dev.weir.bench.measurement.ForeignBenchmark;
import dev.weir.bench.measurement.IdleBenchmark;
import dev.weir.bench.measurement.IngestBenchmark;
import dev.weir.bench.measurement.LoadBenchmark;
import dev.weir.bench.measurement.LookupBenchmark;
import dev.weir.bench.measurement.PageBenchmark;
import dev.weir.bench.measurement.PeersBenchmark;
import dev.weir.bench.measurement.PlanningBenchmark;
import dev.weir.bench.measurement.PostgresProtocolBenchmark;
import dev.weir.bench.measurement.RestartBenchmark;
import dev.weir.bench.measurement.RowFilterBenchmark;
import dev.weir.bench.measurement.SmallCacheBenchmark;
import dev.weir.bench.measurement.StreamBenchmark;
import dev.weir.bench.measurement.SustainedIngestBenchmark;
import dev.weir.bench.measurement.TextLoadBenchmark;
import dev.weir.bench.measurement.TpcdsBenchmark;
import dev.weir.bench.measurement.TpchBenchmark;
import dev.weir.bench.measurement.TpchParquetBenchmark;
import dev.weir.bench.measurement.TrinoBenchmark;
import dev.weir.bench.measurement.WritesBenchmark;
import dev.weir.bench.view.UnservedBenchmark;
import dev.weir.bench.view.ViewsBenchmark;
import dev.weir.bench.weir.WeirBuild;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code weir bench} command, which compares Weir with other engines and with an earlier commit
 * on this machine, and prints a table. It fails on a wrong query result or a benchmark error, but
 * not on a missed timing target.
 */
@Command(
    name = "weir bench",
    mixinStandardHelpOptions = true,
    description = "Benchmark Weir against other engines and earlier commits on this machine.",
    footer = {
      "",
      "  ./weir bench                    default benchmarks; under ten minutes",
      "  ./weir bench --baseline main    the same, in turns with that commit",
      "  ./weir bench --only tpch,load   selected benchmarks",
      "  ./weir bench --quick            smoke test; the timings are meaningless"
    })
public final class WeirBench implements Callable<Integer> {
  private static final List<Benchmark> BENCHMARKS =
      List.of(
          new ChartsBenchmark(),
          new PageBenchmark(),
          new LoadBenchmark(),
          TextLoadBenchmark.csv(),
          TextLoadBenchmark.json(),
          new StreamBenchmark(),
          new RestartBenchmark(),
          new TpchParquetBenchmark(),
          new TpchBenchmark(false),
          new TpchBenchmark(true),
          new LookupBenchmark(),
          new PostgresProtocolBenchmark(),
          new ExecuteManyBenchmark(),
          new DialectBenchmark(),
          new WritesBenchmark(),
          new IngestBenchmark(),
          new SustainedIngestBenchmark(),
          new TpcdsBenchmark(),
          new PlanningBenchmark(),
          new CatalogBenchmark(),
          new PeersBenchmark(),
          new ExternalJoinBenchmark(),
          new BucketBenchmark(),
          new SmallCacheBenchmark(),
          new ForeignBenchmark(),
          new RowFilterBenchmark(),
          new FairnessBenchmark(),
          new TrinoBenchmark(),
          new IdleBenchmark(),
          new ViewsBenchmark(ViewsBenchmark.Scenario.STATIC),
          new ViewsBenchmark(ViewsBenchmark.Scenario.APPEND),
          new ViewsBenchmark(ViewsBenchmark.Scenario.UPDATE),
          new ViewsBenchmark(ViewsBenchmark.Scenario.MODEL),
          new ViewsBenchmark(ViewsBenchmark.Scenario.FLIGHTS),
          new ViewsBenchmark(ViewsBenchmark.Scenario.SCALE),
          new UnservedBenchmark(),
          new CloneBenchmark(false),
          new CloneBenchmark(true));

  /** The benchmarks that {@code --only views} selects. */
  private static final List<String> VIEWS =
      List.of("views-static", "views-append", "views-update", "views-model", "views-flights");

  @Spec CommandSpec command;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "BENCHMARK",
      description = {
        "Benchmarks to run. Default: charts, page, load, stream, restart, tpch, lookup, postgres, "
            + "executemany, tpch-parquet.",
        "On request: writes, ingest, ingest-sustained, tpcds, planning, catalog, dialect, peers, outside, "
            + "bucket, small-cache, foreign, fairness, trino, idle, clone, clone-empty, row-filter, "
            + "tpch-changed, load-csv, load-json.",
        "Dashboard views, on request: views-static, views-append, views-update, views-model, "
            + "views-flights (views selects these five), views-unserved, views-scale."
      })
  List<String> only = List.of();

  @Option(
      names = "--baseline",
      paramLabel = "COMMIT",
      description =
          "Also run this commit of the repository, in turns with the working tree. "
              + "It is built on first use and cached.")
  @Nullable String baseline;

  @Option(names = "--quick", description = "Use tiny data sets and a single round.")
  boolean quick;

  @Option(
      names = "--targets-only",
      description = "In dashboard views, leave out ClickHouse and Weir without rollups.")
  boolean targetsOnly;

  @Option(
      names = "--profile",
      paramLabel = "DIRECTORY",
      description =
          "Write JFR recordings of the server during dashboard views, tpch, tpch-changed, "
              + "load-csv and load-json.")
  @Nullable Path profiles;

  /** Runs the command and exits with its status. */
  public static void main(String[] args) {
    Locale.setDefault(Locale.ROOT);
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    System.exit(new CommandLine(new WeirBench()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport(new PrintStream(System.out, true, StandardCharsets.UTF_8));
    int failed = run(report, Path.of(System.getProperty("java.io.tmpdir")));
    System.out.println();
    System.out.print(report.table());
    System.out.println();
    System.out.println(report.durations());
    boolean wrong =
        report.lines().stream()
            .anyMatch(
                line ->
                    line.description().contains("results equal to")
                        && line.verdict() == BenchResult.Verdict.MISSED);
    return failed > 0 || wrong ? 1 : 0;
  }

  /** Runs the selected benchmarks and returns how many failed. */
  int run(BenchReport report, Path temporary) throws Exception {
    List<String> names = BENCHMARKS.stream().map(Benchmark::name).toList();
    List<String> selected =
        only.stream()
            .flatMap(name -> name.equals("views") ? VIEWS.stream() : Stream.of(name))
            .toList();
    for (String name : selected) {
      if (!names.contains(name)) {
        throw new ParameterException(
            command.commandLine(), "unknown benchmark '" + name + "'; expected one of " + names);
      }
    }
    int failed = 0;
    try (BenchRun run =
        new BenchRun(
            report,
            new BenchOptions(quick, targetsOnly, profiles),
            buildBaseline(report),
            temporary)) {
      for (Benchmark benchmark : BENCHMARKS) {
        if (only.isEmpty() ? !benchmark.onlyOnRequest() : selected.contains(benchmark.name())) {
          report.progress("measuring " + benchmark.name());
          long started = System.nanoTime();
          failed += measure(benchmark, run);
          report.addDuration(benchmark.name(), Duration.ofNanos(System.nanoTime() - started));
        }
      }
    }
    return failed;
  }

  private @Nullable WeirBuild buildBaseline(BenchReport report) {
    if (baseline == null) {
      return null;
    }
    try {
      return WeirBuild.current().atCommit(baseline, DirectoryCache.ofUser(), report::progress);
    } catch (IOException failure) {
      throw new ParameterException(
          command.commandLine(), "cannot use the baseline: " + failure.getMessage(), failure);
    }
  }

  private static int measure(Benchmark benchmark, BenchRun run) {
    try {
      run.measure(benchmark);
      return 0;
    } catch (Exception failure) {
      String text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
      run.report().progress(benchmark.name() + " failed: " + text);
      run.report()
          .add(
              BenchResult.notMeasured(
                  benchmark.name(), text.lines().findFirst().orElse("benchmark failed")));
      return 1;
    }
  }
}
