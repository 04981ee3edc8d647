package dev.weir.bench.measurement;

import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Samples;
import dev.weir.bench.WeirTables;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.ChartConnection;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs twelve BI queries on flights through the chart endpoint. Measures the overhead over plain
 * DuckDB on the same files, and the latency of cached responses.
 */
public final class ChartsBenchmark implements Benchmark {
  private static final double ADDED_MILLIS_MAX = 5;
  private static final double CACHED_MILLIS_MAX = 2;
  private static final String UNCACHED = "{\"filters\":{},\"refresh\":true}";
  private static final String CACHED = "{\"filters\":{}}";

  @Override
  public String name() {
    return "charts";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> statements = BenchQueries.bi();
    try (BenchApi rest = run.rest();
        DuckPeer duck = new DuckPeer(run.allocator());
        ChartConnection charts = new ChartConnection(run.weir().httpPort(), run.weir().token())) {
      duck.createView("flights", WeirTables.filesOf(rest, "flights"));
      BiDashboard.save(rest, statements);
      try {
        warmUp(run, statements, charts);
        measureUncached(run, statements, charts);
        compareUncached(run, statements, charts, duck);
        measureCached(run, statements, charts);
        new CachedChartThroughput(
                run, statements.keySet().stream().map(BiDashboard::path).toList(), CACHED)
            .measure();
      } finally {
        BiDashboard.delete(rest);
      }
    }
  }

  /** Sends enough requests for the JIT to compile the request path in both JVMs. */
  private static void warmUp(BenchRun run, Map<String, String> statements, ChartConnection charts)
      throws Exception {
    for (int round = 0; round < run.choose(60, 1); round++) {
      for (String statement : statements.keySet()) {
        uncached(charts, BiDashboard.path(statement));
      }
    }
  }

  /** Measures the endpoint's overhead over the engine time reported in each response. */
  private static void measureUncached(
      BenchRun run, Map<String, String> statements, ChartConnection charts) throws Exception {
    int rounds = run.choose(20, 1);
    List<Double> added = new ArrayList<>();
    for (String statement : statements.keySet()) {
      String path = BiDashboard.path(statement);
      List<byte[]> responses = new ArrayList<>();
      Samples samples =
          InterleavedTimer.measure(
                  run.choose(2, 0), rounds, List.of(() -> responses.add(uncached(charts, path))))
              .getFirst();
      double engine = engineMillis(responses.subList(responses.size() - rounds, responses.size()));
      added.add(samples.median() / 1e6 - engine);
      run.report()
          .progress(
              String.format(
                  Locale.ROOT,
                  "  %-26s chart %s, engine %.1f ms",
                  statement,
                  samples.millis(),
                  engine));
    }
    run.report()
        .add(
            BenchResult.absolute(
                "chart endpoint, uncached, overhead over engine time, p50 (min / max)",
                spread(added),
                "≤ +5 ms",
                median(added) <= ADDED_MILLIS_MAX));
  }

  /** Compares uncached requests with plain DuckDB on the same files. */
  private static void compareUncached(
      BenchRun run, Map<String, String> statements, ChartConnection charts, DuckPeer duck)
      throws Exception {
    double weirSum = 0;
    double duckSum = 0;
    for (Map.Entry<String, String> statement : statements.entrySet()) {
      String path = BiDashboard.path(statement.getKey());
      List<Samples> samples =
          InterleavedTimer.measure(
              run.choose(2, 0),
              run.choose(15, 1),
              List.of(
                  () -> uncached(charts, path),
                  () -> duck.execute(statement.getValue(), batch -> {})));
      weirSum += samples.get(0).median() / 1e6;
      duckSum += samples.get(1).median() / 1e6;
      run.report()
          .progress(
              String.format(
                  Locale.ROOT,
                  "  %-26s chart %s, DuckDB %s",
                  statement.getKey(),
                  samples.get(0).millis(),
                  samples.get(1).millis()));
    }
    run.report()
        .add(
            new BenchResult(
                "chart endpoint, uncached, vs. DuckDB on the same files, sum of 12 " + "medians",
                String.format(Locale.ROOT, "%.0f ms", weirSum),
                String.format(Locale.ROOT, "DuckDB %.0f ms", duckSum),
                String.format(Locale.ROOT, "%.2f", weirSum / duckSum),
                "",
                BenchResult.Verdict.NO_TARGET));
  }

  private static byte[] uncached(ChartConnection charts, String path) throws IOException {
    byte[] response = charts.post(path, UNCACHED);
    if (charts.cacheHit()) {
      throw new IOException("a chart request with refresh=true was served from the cache");
    }
    return response;
  }

  private static double engineMillis(List<byte[]> responses) throws IOException {
    long[] micros = new long[responses.size()];
    for (int i = 0; i < micros.length; i++) {
      micros[i] =
          JsonMappers.STRICT.readTree(responses.get(i)).path("stats").path("runMicros").asLong();
    }
    return Samples.of(micros).median() / 1e3;
  }

  private static void measureCached(
      BenchRun run, Map<String, String> statements, ChartConnection charts) throws Exception {
    int rounds = run.choose(200, 3);
    List<Double> medians = new ArrayList<>();
    for (String statement : statements.keySet()) {
      String path = BiDashboard.path(statement);
      charts.post(path, CACHED);
      Samples samples =
          InterleavedTimer.measure(
                  run.choose(50, 1),
                  rounds,
                  List.of(
                      () -> {
                        charts.post(path, CACHED);
                        if (!charts.cacheHit()) {
                          throw new IOException(path + " was not served from the cache");
                        }
                      }))
              .getFirst();
      medians.add(samples.median() / 1e6);
    }
    double p50 = median(medians);
    run.report()
        .add(
            BenchResult.absolute(
                "chart endpoint, cached, p50 (min / max of the queries)",
                spread(medians),
                "≤ 2 ms",
                p50 <= CACHED_MILLIS_MAX));
  }

  private static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted[(sorted.length - 1) / 2];
  }

  private static String spread(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).toArray();
    Arrays.sort(sorted);
    return String.format(
        Locale.ROOT, "%.2f ms (%.2f / %.2f)", median(values), sorted[0], sorted[sorted.length - 1]);
  }
}
