package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.npm.NpmFileCache;
import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A single-process Trino server with Weir's catalog mounted as {@code weir}. The 800 MB archive is
 * downloaded from the Maven repository once and cached, unpacked, outside the repository.
 */
final class TestingTrino implements AutoCloseable {
  private static final String VERSION = "476";
  private static final int START_SECONDS_MAX = 300;

  private final Process process;
  private final int port;

  private TestingTrino(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  static TestingTrino start(RunningWeir weir, Path folder) throws Exception {
    Path program = installation(weir);
    int port = TestingPorts.findFree();
    write(
        folder.resolve("config.properties"),
        "coordinator=true",
        "node-scheduler.include-coordinator=true",
        "http-server.http.port=" + port,
        "discovery.uri=http://127.0.0.1:" + port,
        "query.max-memory=300MB",
        "query.max-memory-per-node=300MB",
        "memory.heap-headroom-per-node=300MB");
    write(
        Files.createDirectories(folder.resolve("catalogs")).resolve("weir.properties"),
        "connector.name=iceberg",
        "iceberg.catalog.type=rest",
        "iceberg.rest-catalog.uri=" + weir.url() + "/iceberg",
        "iceberg.rest-catalog.security=OAUTH2",
        "iceberg.rest-catalog.oauth2.token=" + weir.token(),
        "fs.hadoop.enabled=true"); // for tables in a local directory; buckets need
    // fs.native-s3.enabled
    Path log = folder.resolve("log.txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--add-modules=jdk.incubator.vector",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dconfig=" + folder.resolve("config.properties"),
            "-Dcatalog.config-dir=" + folder.resolve("catalogs"),
            "-Dplugin.dir=" + program.resolve("plugin"),
            "-Dnode.id=one",
            "-Dnode.environment=test",
            "-Dnode.data-dir=" + folder.resolve("data"),
            "-Dnode.bind-ip=127.0.0.1",
            "-Dnode.internal-address=127.0.0.1",
            "-cp",
            program.resolve("lib") + "/*",
            "io.trino.server.TrinoServer"));
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    TestingTrino trino = new TestingTrino(process, port);
    try {
      trino.awaitStart(log);
    } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
      trino.close();
      throw e;
    }
    return trino;
  }

  private void awaitStart(Path log) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
    while (!Files.readString(log).contains("SERVER STARTED")) {
      assertThat(process.isAlive() && System.nanoTime() < end)
          .as("Trino is alive and starts in time; its log:%n%s", Files.readString(log))
          .isTrue();
      Thread.sleep(200);
    }
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  private static void write(Path file, String... lines) throws IOException {
    Files.write(file, List.of(lines));
  }

  /** Returns the Trino installation directory, which has only the Iceberg plugin. */
  private static Path installation(RunningWeir weir) throws IOException {
    String name = "trino-server-" + VERSION;
    Path program = NpmFileCache.defaultCache().resolveSibling(name);
    if (!Files.exists(program)) {
      Path work = Files.createTempDirectory(Files.createDirectories(program.getParent()), "trino");
      run(
          weir,
          RunningWeir.repositoryRoot().resolve("mvnw").toString(),
          "--quiet",
          "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy",
          "-Dartifact=io.trino:trino-server:" + VERSION + ":tar.gz",
          "-DoutputDirectory=" + work);
      // Unpack everything first, because the Iceberg plugin has hard links to files of other
      // plugins.
      run(weir, "tar", "-xzf", work.resolve(name + ".tar.gz").toString(), "-C", work.toString());
      try (Stream<Path> plugins = Files.list(work.resolve(name).resolve("plugin"))) {
        for (Path plugin : plugins.filter(each -> !each.endsWith("iceberg")).toList()) {
          run(weir, "rm", "-rf", plugin.toString());
        }
      }
      Files.move(work.resolve(name), program, StandardCopyOption.ATOMIC_MOVE);
      run(weir, "rm", "-rf", work.toString());
    }
    return program;
  }

  private static void run(RunningWeir weir, String... command) {
    RunningWeir.Outcome outcome = weir.execute(List.of(command));
    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
