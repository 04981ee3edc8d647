package dev.weir.bench;

import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.weir.BenchApi;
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
  private final BenchReport report;
  private final boolean quick;
  private final Path directory;
  private final DirectoryCache cache = DirectoryCache.ofUser();
  private final BufferAllocator allocator = new RootAllocator();
  private Map<String, String> settings = Map.of();
  private @Nullable WeirProcess weir;

  /**
   * Creates a run.
   *
   * @param quick whether to use tiny data sets and few rounds; a smoke test whose results are
   *     meaningless
   */
  public BenchRun(BenchReport report, boolean quick) throws IOException {
    this.report = report;
    this.quick = quick;
    this.directory = Files.createTempDirectory("weir-bench");
  }

  public BenchReport report() {
    return report;
  }

  public boolean quick() {
    return quick;
  }

  public DirectoryCache cache() {
    return cache;
  }

  public BufferAllocator allocator() {
    return allocator;
  }

  /**
   * Returns {@code quickValue} in a smoke test ({@code --quick}), and {@code full} in a normal run.
   */
  public int choose(int full, int quickValue) {
    return quick ? quickValue : full;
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
  public WeirProcess weir(Map<String, String> requestedSettings) throws IOException {
    if (!requestedSettings.equals(settings)) {
      stop();
    }
    WeirProcess running = weir;
    if (running == null) {
      if (!quick) {
        report.progress("creating the JVM startup cache, as the first start of a new build does");
        WeirProcess.createStartupCache(directory.resolve("training"));
      }
      report.progress("starting Weir with examples/flights");
      running =
          WeirProcess.start(
              directory.resolve("data"), List.of(flightsExample()), requestedSettings);
      weir = running;
      settings = requestedSettings;
    }
    return running;
  }

  /** Restarts Weir on the same data directory without applying any resources. */
  public WeirProcess restart(WeirProcess.FirstRequest firstRequest) throws IOException {
    stop();
    WeirProcess running = WeirProcess.startAndPoll(directory.resolve("data"), firstRequest);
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
  public BenchApi rest() throws IOException {
    return rest(Map.of());
  }

  /** Returns a REST client for a Weir process with the given settings. */
  public BenchApi rest(Map<String, String> requestedSettings) throws IOException {
    WeirProcess running = weir(requestedSettings);
    return new BenchApi(running.url(), running.token());
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } finally {
      allocator.close();
      DirectoryCache.deleteTree(directory);
    }
  }
}
