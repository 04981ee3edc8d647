package dev.weir.cli.standalone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the JVM command lines of the standalone server. */
final class ServerCommandLine {
  /**
   * JVM memory limits. They are small because standalone mode shares a workstation with other
   * applications. The heap holds query plans and result pages; direct memory holds in-flight Arrow
   * batches. DuckDB allocates its own memory, which the engine configuration limits. It recurses on
   * the calling thread's stack, where an overflow in native code would end the JVM.
   */
  private static final List<String> MEMORY =
      List.of(
          "-Xms96m",
          "-Xmx512m",
          "-Xss8m",
          "-XX:+UseSerialGC",
          "-XX:MaxDirectMemorySize=512m",
          "-XX:MetaspaceSize=160m",
          "-XX:MaxMetaspaceSize=256m",
          "-XX:ReservedCodeCacheSize=96m",
          "-XX:+ExitOnOutOfMemoryError");

  /**
   * JIT compiler flags that reduce CPU time at startup. By default, the optimizing compiler (C2)
   * compiles every method that was hot in the training run that created the AOT cache, which takes
   * half of the startup CPU time. With these flags, C2 compiles only methods that are hot in this
   * process.
   *
   * <p>The thresholds of C2 stay at their defaults. Higher thresholds save a quarter of the startup
   * CPU time, but leave the request path in profiling code, which is much slower.
   *
   * <p>The AOT cache holds no machine code, because an installation can move to another CPU, and
   * JDK 25 does not check its features (JDK-8388703).
   */
  private static final List<String> COMPILER =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining", "-XX:-AOTAdapterCaching");

  /**
   * The age after which an unfinished training run (the process that creates the JVM's AOT cache)
   * is assumed to have been killed.
   */
  private static final Duration TRAINING_TIMEOUT = Duration.ofHours(1);

  private ServerCommandLine() {}

  /** Returns the command line of a server on the data directory {@code data}. */
  static List<String> line(Path data, int httpPort, int flightPort, List<Path> apply) {
    List<String> line = java();
    if (Files.exists(aotCache())) {
      line.add("-XX:AOTCache=" + aotCache());
    }
    line.add("-Dweir.data=" + data);
    line.add("-Dquarkus.http.port=" + httpPort);
    line.add("-Dweir.flight.port=" + flightPort);
    if (!apply.isEmpty()) {
      line.add(
          "-Dweir.apply="
              + apply.stream()
                  .map(path -> path.toAbsolutePath().normalize().toString())
                  .collect(Collectors.joining(java.io.File.pathSeparator)));
    }
    line.add("-jar");
    line.add(app().resolve("quarkus-run.jar").toString());
    return line;
  }

  /**
   * Returns the command line of a training run, which exercises a server on a temporary directory
   * and writes the JVM's AOT cache atomically. Also creates a marker file, which prevents other
   * {@code weir up} commands from starting a second training run.
   */
  static List<String> trainingLine() throws IOException {
    Path cache = aotCache();
    Path unfinished = unfinishedCache();
    Files.write(unfinished, new byte[0]);
    List<String> line = new ArrayList<>(List.of("nice", "-n", "19", "sh", "-c"));
    line.add(
        "out=$1; final=$2; shift 2; export WEIR_DATA=$(mktemp -d); "
            + "\"$@\" && mv \"$out\" \"$final\"; rm -rf \"$WEIR_DATA\" \"$out\" \"$out.config\"");
    line.addAll(List.of("train", unfinished.toString(), cache.toString()));
    line.addAll(java());
    line.add("-XX:AOTCacheOutput=" + unfinished);
    line.add("-Dweir.training=true");
    line.add("-Dquarkus.http.port=" + LoopbackPorts.findFree());
    line.add("-Dweir.flight.port=0");
    line.add("-jar");
    line.add(app().resolve("quarkus-run.jar").toString());
    return line;
  }

  /**
   * Returns whether to start a training run to create the JVM's AOT cache. Returns false if the
   * cache exists, the installation is read-only, or another training run is in progress.
   */
  static boolean canMakeAotCache() throws IOException {
    if (Files.exists(aotCache()) || !Files.isWritable(app())) {
      return false;
    }
    Path unfinished = unfinishedCache();
    return !Files.exists(unfinished)
        || Files.getLastModifiedTime(unfinished)
            .toInstant()
            .isBefore(Instant.now().minus(TRAINING_TIMEOUT));
  }

  private static List<String> java() {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(MEMORY);
    line.addAll(COMPILER);
    System.getProperty("weir.launch.flags", "").lines().forEach(line::add);
    return line;
  }

  /**
   * Returns the path of the AOT cache. Its name is specific to this build, because a cache of
   * different classes makes startup fail.
   */
  private static Path aotCache() {
    try {
      long built = Files.getLastModifiedTime(app().resolve("quarkus-run.jar")).toMillis();
      return app().resolve("weir-" + Long.toString(built, Character.MAX_RADIX) + ".aot");
    } catch (IOException e) {
      throw new UncheckedIOException("the Weir server is not built", e);
    }
  }

  /**
   * Returns the marker file that exists while the JVM's AOT cache is being created. The file is
   * left behind if that process is killed.
   */
  private static Path unfinishedCache() {
    Path cache = aotCache();
    return cache.resolveSibling(cache.getFileName() + ".unfinished");
  }

  private static Path app() {
    return Path.of(System.getProperty("weir.app"));
  }
}
