package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.data.ExternalCommand;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the time from a fresh Git clone of the last commit until Weir prints the sign-in link of
 * the flights example. It takes minutes, so it runs only when selected by name.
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
    Path folder = Files.createTempDirectory("weir-clone");
    try {
      Path clone = folder.resolve("weir");
      Path data = folder.resolve("data");
      Map<String, String> environment = environment(folder);
      ExternalCommand.run(
          folder,
          SECONDS_MAX,
          List.of("git", "clone", "--quiet", WeirProcess.root().toString(), clone.toString()));
      long started = System.nanoTime();
      ExternalCommand.run(clone, SECONDS_MAX, up(clone, data), environment);
      double minutes = (System.nanoTime() - started) / 60e9;
      ExternalCommand.run(clone, SECONDS_MAX, down(clone, data), environment);
      addLine(run, minutes);
    } finally {
      DirectoryCache.deleteTree(folder);
    }
  }

  private Map<String, String> environment(Path folder) {
    Map<String, String> environment = new HashMap<>();
    // Build the clone even if the benchmark itself was started with WEIR_NO_BUILD.
    environment.put("WEIR_NO_BUILD", "");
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

  private void addLine(BenchRun run, double minutes) {
    double target = emptyCaches ? 10 : 3;
    run.report()
        .add(
            BenchResult.absolute(
                "clean clone to sign-in link, dependency caches "
                    + (emptyCaches ? "empty" : "warm"),
                String.format(Locale.ROOT, "%.1f min", minutes),
                String.format(Locale.ROOT, "≤ %.0f min", target),
                minutes <= target));
  }
}
