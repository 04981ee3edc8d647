package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchRun;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.weir.ChartConnection;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures the throughput of cached responses from the chart endpoint with eight clients. */
final class CachedChartThroughput {
  private static final int CLIENTS = 8;

  /** On two busy cores, the JIT compiler needs about a minute to compile the request path. */
  private static final int WARMUP_TURNS = 20;

  private static final Map<String, Target> TARGETS = Map.of("9262949", Target.atLeast(1.2));

  private final BenchRun run;
  private final List<String> paths;
  private final String body;

  CachedChartThroughput(BenchRun run, List<String> paths, String body) {
    this.run = run;
    this.paths = paths;
    this.body = body;
  }

  void compare(WeirInstance weir, Baseline baseline) throws Exception {
    List<Samples> samples =
        InterleavedTimer.collect(
            run.choose(baseline.exists() ? WARMUP_TURNS : 3, 0),
            run.choose(5, 1),
            List.of(() -> turn(weir), baseline.probe(this::turn)));
    baseline.report(
        "cached responses/s with " + CLIENTS + " clients",
        Quantity.perSecond(1, "responses", samples.get(0)),
        Quantity.perSecond(1, "responses", samples.get(1)),
        TARGETS);
  }

  /** Loads the server for a few seconds, and returns the elapsed nanoseconds per response. */
  private long turn(WeirInstance weir) throws Exception {
    WeirProcess process = weir.process();
    double cpuBefore = process.cpuSeconds();
    long started = System.nanoTime();
    long until = started + TimeUnit.SECONDS.toNanos(run.choose(3, 1));
    List<Callable<Long>> clients =
        IntStream.range(0, CLIENTS)
            .<Callable<Long>>mapToObj(first -> () -> countResponses(process, until, first))
            .toList();
    long responses = 0;
    try (ExecutorService executor = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Long> client : executor.invokeAll(clients)) {
        responses += client.get();
      }
    }
    long nanos = (System.nanoTime() - started) / responses;
    process.awaitIdle();
    // The CPU time includes work that the server deferred until after its turn.
    run.report()
        .progress(
            String.format(
                Locale.ROOT,
                "  %-8s %,6.0f responses/s, %,.0f µs of server CPU each",
                weir.build().name(),
                1e9 / nanos,
                (process.cpuSeconds() - cpuBefore) * 1e6 / responses));
    return nanos;
  }

  private long countResponses(WeirProcess process, long until, int first) throws IOException {
    long responses = 0;
    try (ChartConnection charts = new ChartConnection(process.httpPort(), process.token())) {
      do {
        charts.postCached(paths.get((int) ((first + responses) % paths.size())), body);
        responses++;
      } while (System.nanoTime() < until);
    }
    return responses;
  }
}
