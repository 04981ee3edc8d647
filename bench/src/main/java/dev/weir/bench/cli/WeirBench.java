package dev.weir.bench.cli;

import dev.weir.bench.BenchRun;
import dev.weir.bench.Figure;
import dev.weir.bench.Line;
import dev.weir.bench.Report;
import dev.weir.bench.measurement.BucketFigure;
import dev.weir.bench.measurement.ChartsFigure;
import dev.weir.bench.measurement.CloneFigure;
import dev.weir.bench.measurement.LoadFigure;
import dev.weir.bench.measurement.OutsideFigure;
import dev.weir.bench.measurement.PageFigure;
import dev.weir.bench.measurement.PeersFigure;
import dev.weir.bench.measurement.PlanningFigure;
import dev.weir.bench.measurement.RestartFigure;
import dev.weir.bench.measurement.StreamFigure;
import dev.weir.bench.measurement.TpcdsFigure;
import dev.weir.bench.measurement.TpchFigure;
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
  private static final List<Figure> FIGURES =
      List.of(
          new LoadFigure(),
          new StreamFigure(),
          new TpchFigure(),
          new TpcdsFigure(),
          new PlanningFigure(),
          new ChartsFigure(),
          new RestartFigure(),
          new PageFigure(),
          new BucketFigure(),
          new PeersFigure(),
          new OutsideFigure(),
          new CloneFigure(false),
          new CloneFigure(true));

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "BENCHMARK",
      description =
          "Benchmarks to run: load, stream, tpch, tpcds, planning, charts, restart, "
              + "page, bucket. The benchmarks peers, outside, clone and clone-empty run only "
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
    Report report = new Report(new PrintStream(System.out, true, StandardCharsets.UTF_8));
    int failed = run(report);
    System.out.println();
    System.out.print(report.table());
    boolean wrong =
        report.lines().stream()
            .anyMatch(
                line ->
                    line.what().contains("results equal to")
                        && line.verdict() == Line.Verdict.MISSED);
    return failed > 0 || wrong ? 1 : 0;
  }

  /** Runs the selected benchmarks and returns how many failed. */
  int run(Report report) throws Exception {
    List<String> names = FIGURES.stream().map(Figure::name).toList();
    for (String name : only) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "unknown benchmark '" + name + "'; expected one of " + names);
      }
    }
    int failed = 0;
    try (BenchRun run = new BenchRun(report, quick)) {
      for (Figure figure : FIGURES) {
        if (only.isEmpty() ? !figure.onlyOnRequest() : only.contains(figure.name())) {
          report.progress("measuring " + figure.name());
          failed += measure(figure, run);
        }
      }
    }
    return failed;
  }

  private static int measure(Figure figure, BenchRun run) {
    try {
      figure.measure(run);
      return 0;
    } catch (Exception failure) {
      String text = String.valueOf(failure.getMessage());
      run.report().progress(figure.name() + " failed: " + text);
      run.report()
          .add(
              Line.notMeasured(figure.name(), text.lines().findFirst().orElse("benchmark failed")));
      return 1;
    }
  }
}
