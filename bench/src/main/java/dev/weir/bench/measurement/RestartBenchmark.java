package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Samples;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.ChartConnection;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the time from {@code weir up} on an existing flights data directory to the first chart
 * response, and the resident memory after all charts have loaded.
 */
public final class RestartBenchmark implements Benchmark {
  private static final double SECONDS_MAX = 4;
  private static final double RESIDENT_BYTES_MAX = 800e6;
  private static final String DASHBOARD = "on-time";
  private static final String BODY = "{\"filters\":{}}";

  @Override
  public String name() {
    return "restart";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    List<String> charts = charts(run);
    int rounds = run.choose(5, 1);
    long[] nanos = new long[rounds];
    long resident = -1;
    for (int round = 0; round < rounds; round++) {
      run.stop();
      long started = System.nanoTime();
      int currentRound = round;
      WeirProcess weir =
          run.restart(
              (port, token) -> {
                try (ChartConnection connection = new ChartConnection(port, token)) {
                  connection.post(path(charts.getFirst()), BODY);
                  nanos[currentRound] = System.nanoTime() - started;
                }
              });
      try (ChartConnection connection = new ChartConnection(weir.httpPort(), weir.token())) {
        for (String chart : charts) {
          connection.post(path(chart), BODY);
        }
      }
      resident = weir.residentBytes();
    }
    addLines(run, Samples.of(nanos), resident);
  }

  private static List<String> charts(BenchRun run) throws IOException {
    try (BenchApi rest = run.rest()) {
      JsonNode dashboard = rest.client().get("/api/v1/dashboards/" + DASHBOARD);
      List<String> charts = new ArrayList<>();
      dashboard
          .path("resource")
          .path("spec")
          .path("charts")
          .forEach(chart -> charts.add(chart.path("name").asText()));
      if (charts.isEmpty()) {
        throw new IOException("dashboard " + DASHBOARD + " has no charts");
      }
      return charts;
    }
  }

  private static String path(String chart) {
    return "/api/v1/dashboards/" + DASHBOARD + "/charts/" + chart + "/data";
  }

  private static void addLines(BenchRun run, Samples samples, long resident) {
    run.report()
        .add(
            BenchResult.absolute(
                "restart to first dashboard response, min / median / max",
                String.format(
                    Locale.ROOT,
                    "%.2f / %.2f / %.2f s",
                    samples.min() / 1e9,
                    samples.median() / 1e9,
                    samples.max() / 1e9),
                "≤ 4 s",
                samples.median() / 1e9 <= SECONDS_MAX));
    run.report()
        .add(
            resident < 0
                ? BenchResult.notMeasured(
                    "memory after the flights dashboard", "/proc is not available")
                : BenchResult.absolute(
                    "memory after the flights dashboard",
                    String.format(Locale.ROOT, "%.0f MB resident", resident / 1e6),
                    "≤ 800 MB",
                    resident <= RESIDENT_BYTES_MAX));
  }
}
