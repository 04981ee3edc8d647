package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.weir.WeirBuild;
import dev.weir.bench.weir.WeirInstance;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the CPU time of idle servers with different numbers of dynamic tables. The servers run
 * side by side, because the idle cost of a JVM falls with its age and depends on the machine's
 * load.
 */
public final class IdleBenchmark implements Benchmark {
  private static final Target GROWTH_TARGET = Target.atMost(1.2);
  private static final Map<String, Target> BASELINE_TARGETS =
      Map.of("16d4d706", Target.atMost(0.3));

  /** The operating system counts CPU time in ticks of this length. */
  private static final double TICK_SECONDS = 0.01;

  private record Server(boolean baseline, int tables) {}

  @Override
  public String name() {
    return "idle";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    int few = run.choose(20, 1);
    int many = run.choose(200, 3);
    // Starting the usual instances creates the startup caches of both builds.
    WeirBuild build = run.current().build();
    Baseline baseline = run.baseline();
    run.stop();
    Map<Server, WeirInstance> servers = new HashMap<>();
    Map<Server, Quantity> usage;
    try {
      for (int tables : List.of(0, few, many)) {
        servers.put(new Server(false, tables), prepare(run, build, tables));
      }
      for (int tables : List.of(0, many)) {
        baseline.run(
            earlier ->
                servers.put(new Server(true, tables), prepare(run, earlier.build(), tables)));
      }
      for (WeirInstance server : servers.values()) {
        server.start(Map.of());
      }
      Thread.sleep(Duration.ofSeconds(run.choose(45, 1)));
      usage = measureCpu(servers, Duration.ofSeconds(run.choose(60, 2)));
    } finally {
      for (WeirInstance server : servers.values()) {
        server.close();
      }
    }
    for (int tables : List.of(0, many)) {
      Quantity current = usage.get(new Server(false, tables));
      baseline.report(
          "idle CPU with " + tables + " dynamic tables",
          current,
          usage.getOrDefault(new Server(true, tables), current),
          BASELINE_TARGETS);
    }
    run.report()
        .add(
            BenchResult.ratio(
                "idle CPU with " + many + " dynamic tables against " + few,
                usage.get(new Server(false, many)),
                few + " tables",
                usage.get(new Server(false, few)),
                GROWTH_TARGET));
  }

  /** Returns a stopped instance, so that the work of creating the tables is not measured. */
  private static WeirInstance prepare(BenchRun run, WeirBuild build, int tables)
      throws IOException {
    WeirInstance weir =
        new WeirInstance(build, run.createDirectory("idle"), List.of(), run.allocator());
    if (tables == 0) {
      return weir;
    }
    run.report().progress("creating " + tables + " dynamic tables in " + build.name());
    try (weir) {
      weir.start(Map.of()).rest().run("CREATE TABLE source AS SELECT 1 AS n");
      for (int i = 0; i < tables; i++) {
        weir.rest().run("CREATE DYNAMIC TABLE t" + i + " TARGET_LAG = '1 minute' AS FROM source");
      }
    }
    return weir;
  }

  private static Map<Server, Quantity> measureCpu(
      Map<Server, WeirInstance> servers, Duration window) throws IOException, InterruptedException {
    Map<Server, Double> before = new HashMap<>();
    servers.forEach((server, weir) -> before.put(server, weir.process().cpuSeconds()));
    if (before.containsValue(0.0)) {
      throw new IOException("the operating system does not report the CPU time of the servers");
    }
    long started = System.nanoTime();
    Thread.sleep(window);
    double seconds = (System.nanoTime() - started) / 1e9;
    Map<Server, Quantity> usage = new HashMap<>();
    for (Map.Entry<Server, WeirInstance> server : servers.entrySet()) {
      double used = server.getValue().process().cpuSeconds() - before.get(server.getKey());
      if (used < 0) {
        throw new IOException("a server ended during the measurement");
      }
      double millicores = 1000 * Math.max(TICK_SECONDS, used) / seconds;
      usage.put(
          server.getKey(),
          new Quantity(
              millicores, String.format(Locale.ROOT, "%.1f millicores", millicores), false));
    }
    return usage;
  }
}
