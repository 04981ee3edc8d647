package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.weir.ChartConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Measures the throughput of cached responses from the chart endpoint with eight clients. */
final class CachedChartThroughput {
  private static final int CLIENTS = 8;
  private static final double TARGET = 2000;

  private final BenchRun run;
  private final List<String> paths;
  private final String body;

  CachedChartThroughput(BenchRun run, List<String> paths, String body) {
    this.run = run;
    this.paths = paths;
    this.body = body;
  }

  void measure() throws Exception {
    long seconds = run.choose(5, 1);
    List<Double> rates = new ArrayList<>();
    for (int round = 0; round < run.choose(4, 1); round++) {
      rates.add(responsesPerSecond(TimeUnit.SECONDS.toNanos(seconds)));
    }
    // Discard the first round as warm-up.
    List<Double> counted = rates.size() > 1 ? rates.subList(1, rates.size()) : rates;
    List<Double> sorted = counted.stream().sorted().toList();
    double median = sorted.get((sorted.size() - 1) / 2);
    run.report()
        .add(
            BenchResult.absolute(
                "cached responses/s with " + CLIENTS + " clients, median (min / max)",
                String.format(
                    Locale.ROOT,
                    "%,.0f/s (%,.0f / %,.0f)",
                    median,
                    sorted.getFirst(),
                    sorted.getLast()),
                "≥ 2,000/s",
                median >= TARGET));
  }

  private double responsesPerSecond(long nanos) throws Exception {
    long until = System.nanoTime() + nanos;
    List<Callable<Long>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int first = i;
      clients.add(() -> countResponses(until, first));
    }
    long started = System.nanoTime();
    long responses = 0;
    try (ExecutorService executor = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Long> client : executor.invokeAll(clients)) {
        responses += client.get();
      }
    }
    return responses / ((System.nanoTime() - started) / 1e9);
  }

  private long countResponses(long until, int first) throws Exception {
    long responses = 0;
    try (ChartConnection charts = new ChartConnection(run.weir().httpPort(), run.weir().token())) {
      while (System.nanoTime() < until) {
        charts.post(paths.get((int) ((first + responses) % paths.size())), body);
        responses++;
      }
    }
    return responses;
  }
}
