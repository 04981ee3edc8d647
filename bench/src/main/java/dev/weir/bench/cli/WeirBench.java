package dev.weir.bench.cli;

import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.measurement.BucketBenchmark;
import dev.weir.bench.measurement.ChartsBenchmark;
import dev.weir.bench.measurement.CloneBenchmark;
import dev.weir.bench.measurement.ExternalJoinBenchmark;
import dev.weir.bench.measurement.IngestBenchmark;
import dev.weir.bench.measurement.LoadBenchmark;
import dev.weir.bench.measurement.PageBenchmark;
import dev.weir.bench.measurement.PeersBenchmark;
import dev.weir.bench.measurement.PlanningBenchmark;
import dev.weir.bench.measurement.RestartBenchmark;
import dev.weir.bench.measurement.StreamBenchmark;
import dev.weir.bench.measurement.SustainedIngestBenchmark;
import dev.weir.bench.measurement.TpcdsBenchmark;
import dev.weir.bench.measurement.TpchBenchmark;
import dev.weir.bench.measurement.WritesBenchmark;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code weir bench} command, which compares Weir with other engines on this machine and prints
 * a table. It fails on a wrong query result or a benchmark error, but not on a missed timing
 * target.
 */
@Command(
    name = "weir bench",
    mixinStandardHelpOptions = true,
    description = "Benchmark Weir against other engines on this machine.",
    footer = {
      "",
      "  ./weir bench                    default benchmarks; about ten minutes on an "
          + "idle machine",
      "  ./weir bench --only tpch,load   selected benchmarks",
      "  ./weir bench --quick            smoke test; the timings are meaningless"
    })
public final class WeirBench implements Callable<Integer> {
  private static final List<Benchmark> BENCHMARKS =
      List.of(
          new LoadBenchmark(),
          new WritesBenchmark(),
          new IngestBenchmark(),
          new SustainedIngestBenchmark(),
          new StreamBenchmark(),
          new TpchBenchmark(),
          new TpcdsBenchmark(),
          new PlanningBenchmark(),
          new ChartsBenchmark(),
          new RestartBenchmark(),
          new PageBenchmark(),
          new BucketBenchmark(),
          new PeersBenchmark(),
          new ExternalJoinBenchmark(),
          new CloneBenchmark(false),
          new CloneBenchmark(true));

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "BENCHMARK",
      description =
          "Benchmarks to run: load, writes, ingest, stream, tpch, tpcds, planning, charts, restart, "
              + "page, bucket. The benchmarks ingest-sustained, peers, outside, clone and clone-empty run only "
              + "when listed here.")
  List<String> only = List.of();

  @Option(names = "--quick", description = "Use tiny data sets and a single round.")
  boolean quick;

  /** Runs the command and exits with its status. */
  public static void main(String[] args) {
    Locale.setDefault(Locale.ROOT);
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    System.exit(new CommandLine(new WeirBench()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport(new PrintStream(System.out, true, StandardCharsets.UTF_8));
    int failed = run(report);
    System.out.println();
    System.out.print(report.table());
    boolean wrong =
        report.lines().stream()
            .anyMatch(
                line ->
                    line.description().contains("results equal to")
                        && line.verdict() == BenchResult.Verdict.MISSED);
    return failed > 0 || wrong ? 1 : 0;
  }

  /** Runs the selected benchmarks and returns how many failed. */
  int run(BenchReport report) throws Exception {
    List<String> names = BENCHMARKS.stream().map(Benchmark::name).toList();
    for (String name : only) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "unknown benchmark '" + name + "'; expected one of " + names);
      }
    }
    int failed = 0;
    try (BenchRun run = new BenchRun(report, quick)) {
      for (Benchmark benchmark : BENCHMARKS) {
        if (only.isEmpty() ? !benchmark.onlyOnRequest() : only.contains(benchmark.name())) {
          report.progress("measuring " + benchmark.name());
          failed += measure(benchmark, run);
        }
      }
    }
    return failed;
  }

  private static int measure(Benchmark benchmark, BenchRun run) {
    try {
      benchmark.measure(run);
      return 0;
    } catch (Exception failure) {
      String text = String.valueOf(failure.getMessage());
      run.report().progress(benchmark.name() + " failed: " + text);
      run.report()
          .add(
              BenchResult.notMeasured(
                  benchmark.name(), text.lines().findFirst().orElse("benchmark failed")));
      return 1;
    }
  }
}
