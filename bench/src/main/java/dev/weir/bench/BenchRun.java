package dev.weir.bench;

import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.WeirBuild;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.jspecify.annotations.Nullable;

/**
 * State shared by the benchmarks of one run: the report, and an instance with the flights example
 * for the working tree and for the baseline, each in a temporary data directory. Not thread-safe.
 */
public final class BenchRun implements AutoCloseable {
  private final BenchReport report;
  private final BenchOptions options;
  private final Path directory;
  private final DirectoryCache cache = DirectoryCache.ofUser();
  private final BufferAllocator allocator = new RootAllocator();
  private final WeirInstance current;
  private final @Nullable WeirInstance baseline;
  private boolean baselineUsed;

  /**
   * Creates a run.
   *
   * @param baseline the earlier commit to compare with, if any
   * @param parent the directory in which the run creates its temporary directory
   */
  public BenchRun(
      BenchReport report, BenchOptions options, @Nullable WeirBuild baseline, Path parent)
      throws IOException {
    this.report = report;
    this.options = options;
    this.directory = Files.createTempDirectory(parent, "weir-bench");
    this.current = withFlights(WeirBuild.current(), "data");
    this.baseline = baseline == null ? null : withFlights(baseline, "baseline");
  }

  private WeirInstance withFlights(WeirBuild build, String data) {
    return new WeirInstance(
        build, directory.resolve(data), List.of(build.flightsExample()), allocator);
  }

  public BenchReport report() {
    return report;
  }

  public boolean quick() {
    return options.quick();
  }

  public boolean targetsOnly() {
    return options.targetsOnly();
  }

  /** Returns a cache that is deleted at the end of the run. */
  public DirectoryCache temporaryCache() {
    return new DirectoryCache(directory);
  }

  /** Profiles a server until the result is closed, if the run has a directory for profiles. */
  public AutoCloseable profile(WeirInstance weir, String name) throws IOException {
    Path profiles = options.profiles();
    return profiles == null
        ? () -> {}
        : weir.process().startRecording(Files.createDirectories(profiles).resolve(name + ".jfr"));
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
    return quick() ? quickValue : full;
  }

  /** Returns the TPC-H scale factor of this run. */
  public String tpchScale() {
    return quick() ? "0.01" : "1";
  }

  /** Creates an empty directory that is deleted at the end of the run. */
  public Path createDirectory(String prefix) throws IOException {
    return Files.createTempDirectory(directory, prefix);
  }

  /** Runs one benchmark, and reports if it left out the run's baseline. */
  public void measure(Benchmark benchmark) throws Exception {
    baselineUsed = false;
    benchmark.measure(this);
    if (baseline != null && !baselineUsed) {
      report.add(
          BenchResult.notMeasured(
              benchmark.name() + " against " + baseline.build().name(),
              "this benchmark does not run a baseline"));
    }
  }

  /** Returns the working tree's instance, running with default settings. */
  public WeirInstance current() throws IOException {
    return current(Map.of());
  }

  /** Returns the working tree's instance, running with these environment variables. */
  public WeirInstance current(Map<String, String> settings) throws IOException {
    return start(current, settings);
  }

  /** Returns the baseline for one measurement, running with default settings. */
  public Baseline baseline() throws InterruptedException {
    return baseline(Map.of());
  }

  /** Returns the baseline for one measurement, running with these environment variables. */
  public Baseline baseline(Map<String, String> settings) throws InterruptedException {
    Baseline result = stoppedBaseline();
    result.run(instance -> start(instance, settings));
    return result;
  }

  /** Returns the baseline for a measurement that starts its own processes. */
  public Baseline stoppedBaseline() {
    baselineUsed = true;
    return new Baseline(report, baseline);
  }

  private WeirInstance start(WeirInstance instance, Map<String, String> settings)
      throws IOException {
    if (instance.isRunning(settings)) {
      return instance;
    }
    createStartupCache(instance.build());
    report.progress("starting " + instance.build().name() + " with examples/flights");
    return instance.start(settings);
  }

  private void createStartupCache(WeirBuild build) throws IOException {
    boolean disabled = quick() || "off".equals(System.getenv("WEIR_AOT"));
    if (!disabled && !build.hasStartupCache()) {
      report.progress("creating the JVM startup cache of " + build.name() + " (once per build)");
      WeirProcess.createStartupCache(build, createDirectory("training"));
    }
  }

  /** Returns a stopped instance of the working tree without resources, which the caller closes. */
  public WeirInstance newInstance(Path data) throws IOException {
    createStartupCache(current.build());
    return new WeirInstance(current.build(), data, List.of(), allocator);
  }

  /** Returns the working tree's process with default settings, starting it on first use. */
  public WeirProcess weir() throws IOException {
    return current().process();
  }

  /** Returns a new REST client of {@link #weir}, which the caller closes. */
  public BenchApi rest() throws IOException {
    return new BenchApi(weir().url(), weir().token());
  }

  /** Stops the processes of the working tree and the baseline. */
  public void stop() throws IOException {
    try (WeirInstance _ = baseline) {
      current.close();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } finally {
      FileTrees.delete(directory);
      allocator.close();
    }
  }
}
