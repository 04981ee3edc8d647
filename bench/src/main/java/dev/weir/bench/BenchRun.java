package dev.weir.bench;

import dev.weir.bench.data.Cache;
import dev.weir.bench.weir.RestClient;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.jspecify.annotations.Nullable;

/**
 * State shared by the benchmarks of one run: the report, and a Weir process with the flights
 * example in a temporary data directory. Not thread-safe.
 */
public final class BenchRun implements AutoCloseable {
  private final Report report;
  private final boolean quick;
  private final Path folder;
  private final Cache cache = Cache.ofUser();
  private final BufferAllocator allocator = new RootAllocator();
  private Map<String, String> settings = Map.of();
  private @Nullable WeirProcess weir;

  /**
   * Creates a run.
   *
   * @param quick whether to use tiny data sets and few rounds; a smoke test whose results are
   *     meaningless
   */
  public BenchRun(Report report, boolean quick) throws IOException {
    this.report = report;
    this.quick = quick;
    this.folder = Files.createTempDirectory("weir-bench");
  }

  public Report report() {
    return report;
  }

  public boolean quick() {
    return quick;
  }

  public Cache cache() {
    return cache;
  }

  public BufferAllocator allocator() {
    return allocator;
  }

  /** Returns {@code quickly} in a quick run, otherwise {@code full}. */
  public int choose(int full, int quickly) {
    return quick ? quickly : full;
  }

  /** Returns the directory of the example that the benchmarks use. */
  public static Path flightsExample() {
    return WeirProcess.root().resolve("examples").resolve("flights");
  }

  /** Returns the Weir process with default settings, starting it on first use. */
  public WeirProcess weir() throws IOException {
    return weir(Map.of());
  }

  /** Returns the Weir process, restarting it if it is running with different settings. */
  public WeirProcess weir(Map<String, String> wanted) throws IOException {
    if (!wanted.equals(settings)) {
      stop();
    }
    WeirProcess running = weir;
    if (running == null) {
      if (!quick) {
        report.progress("creating the JVM startup cache, as the first start of a new build does");
        WeirProcess.makeStartUpCache(folder.resolve("training"));
      }
      report.progress("starting Weir with examples/flights");
      running = WeirProcess.start(folder.resolve("data"), List.of(flightsExample()), wanted);
      weir = running;
      settings = wanted;
    }
    return running;
  }

  /** Restarts Weir on the same data directory without applying any resources. */
  public WeirProcess restart(WeirProcess.FirstAnswer firstAnswer) throws IOException {
    stop();
    WeirProcess running = WeirProcess.startAndAsk(folder.resolve("data"), firstAnswer);
    weir = running;
    settings = Map.of();
    return running;
  }

  /** Stops Weir if it is running. */
  public void stop() throws IOException {
    WeirProcess running = weir;
    if (running != null) {
      weir = null;
      running.close();
    }
  }

  /** Returns a REST client for a Weir process with default settings. */
  public RestClient rest() throws IOException {
    return rest(Map.of());
  }

  /** Returns a REST client for a Weir process with the given settings. */
  public RestClient rest(Map<String, String> wanted) throws IOException {
    WeirProcess running = weir(wanted);
    return new RestClient(running.url(), running.token());
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } finally {
      allocator.close();
      Cache.deleteTree(folder);
    }
  }
}
