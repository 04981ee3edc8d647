package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.data.ExternalCommand;
import dev.weir.bench.weir.WeirBuild;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the time from a fresh Git clone of the last commit until Weir prints the sign-in link of
 * the flights example, against the same for the baseline. It takes minutes, so it runs only when
 * selected by name.
 */
public final class CloneBenchmark implements Benchmark {
  private static final int SECONDS_MAX = 3600;

  private final boolean emptyCaches;

  /**
   * Creates the benchmark.
   *
   * @param emptyCaches whether to start with empty dependency caches instead of the machine's
   */
  public CloneBenchmark(boolean emptyCaches) {
    this.emptyCaches = emptyCaches;
  }

  @Override
  public String name() {
    return emptyCaches ? "clone-empty" : "clone";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    Baseline baseline = run.stoppedBaseline();
    List<Samples> samples =
        InterleavedTimer.collect(
            0,
            1,
            List.of(
                () -> cloneAndStart("HEAD"),
                baseline.probe(earlier -> cloneAndStart(earlier.build().name()))));
    baseline.report(
        "clean clone to sign-in link, dependency caches " + (emptyCaches ? "empty" : "warm"),
        Quantity.medianOf(samples.get(0)),
        Quantity.medianOf(samples.get(1)),
        Map.of());
  }

  private long cloneAndStart(String commit) throws Exception {
    Path folder = Files.createTempDirectory("weir-clone");
    try {
      Path clone = folder.resolve("weir");
      Path data = folder.resolve("data");
      Map<String, String> environment = environment(folder);
      String repository = WeirBuild.current().root().toString();
      ExternalCommand.run(
          folder, SECONDS_MAX, List.of("git", "clone", "--quiet", repository, clone.toString()));
      ExternalCommand.run(clone, SECONDS_MAX, List.of("git", "checkout", "--quiet", commit));
      long nanos =
          InterleavedTimer.time(
              () -> ExternalCommand.run(clone, SECONDS_MAX, up(clone, data), environment));
      ExternalCommand.run(clone, SECONDS_MAX, down(clone, data), environment);
      return nanos;
    } finally {
      FileTrees.delete(folder);
    }
  }

  private Map<String, String> environment(Path folder) {
    Map<String, String> environment = new HashMap<>();
    // Build the clone even if the benchmark itself was started with WEIR_NO_BUILD.
    environment.put("WEIR_NO_BUILD", "");
    // Creating the startup cache in the background would slow down the next clone.
    environment.put("WEIR_AOT", "off");
    if (emptyCaches) {
      // Use empty cache directories, so that dependencies are downloaded again. User settings such
      // as mirrors still apply.
      environment.put("MAVEN_ARGS", "-Dmaven.repo.local=" + folder.resolve("m2"));
      environment.put("npm_config_cache", folder.resolve("npm").toString());
      environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    }
    return environment;
  }

  private static List<String> up(Path clone, Path data) throws IOException {
    return List.of(
        clone.resolve("weir").toString(),
        "up",
        "-f",
        clone.resolve("examples").resolve("flights").toString(),
        "--detach",
        "--data",
        data.toString(),
        "--port",
        Integer.toString(WeirProcess.freePort()));
  }

  private static List<String> down(Path clone, Path data) {
    return List.of(clone.resolve("weir").toString(), "down", "--data", data.toString());
  }
}
