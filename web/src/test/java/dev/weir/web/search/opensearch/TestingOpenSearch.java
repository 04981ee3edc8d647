package dev.weir.web.search.opensearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A real OpenSearch on a port of this machine, which can be killed and started again over its
 * files. Maven fetches its 70 MB once.
 */
final class TestingOpenSearch implements AutoCloseable {
  private static final long START_SECONDS_MAX = 120;

  /** Of the module, in which tests run. */
  private static final Path SOURCES = Path.of("src/test/opensearch").toAbsolutePath();

  private final Path folder;
  private final String classPath;
  private final int port;
  private Process process;

  private TestingOpenSearch(Path folder, String classPath, int port) {
    this.folder = folder;
    this.classPath = classPath;
    this.port = port;
  }

  static TestingOpenSearch start(Path folder) throws IOException, InterruptedException {
    Path classPath = folder.resolve("class-path");
    Path log = folder.resolve("maven.log");
    int resolved =
        new ProcessBuilder(
                Path.of("../mvnw").toAbsolutePath().toString(),
                "--batch-mode",
                "--file",
                SOURCES.resolve("pom.xml").toString(),
                "dependency:build-classpath",
                "-Dmdep.outputFile=" + classPath)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    assertThat(resolved).as("Maven says%n%s", Files.readString(log)).isZero();
    TestingOpenSearch server =
        new TestingOpenSearch(folder, Files.readString(classPath), TestingPorts.findFree());
    server.start();
    return server;
  }

  /** Starts it, or starts it again, and waits until it answers. */
  void start() throws IOException, InterruptedException {
    Path log = folder.resolve("opensearch.log");
    process =
        new ProcessBuilder(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx512m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "--enable-native-access=ALL-UNNAMED",
                    "-cp",
                    classPath,
                    SOURCES.resolve("OpenSearchServer.java").toString(),
                    "-basePath",
                    folder.resolve("data").toString(),
                    "-numOfNode",
                    "1",
                    "-baseHttpPort",
                    Integer.toString(port - 1)))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
    while (!ask("GET", "/_cluster/health?wait_for_status=yellow").contains("\"timed_out\":false")) {
      if (!process.isAlive() || System.nanoTime() > end) {
        close();
        throw new IOException("OpenSearch did not start; it says\n" + Files.readString(log));
      }
      Thread.sleep(100);
    }
  }

  /** The answer; empty when there is none. */
  String ask(String method, String path) throws InterruptedException {
    return ask(method, path, "");
  }

  /** The response to a request with a JSON body; empty when there is none. */
  String ask(String method, String path, String body) throws InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                  .header("Content-Type", "application/json")
                  .method(method, HttpRequest.BodyPublishers.ofString(body))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    } catch (IOException e) {
      return "";
    }
  }

  /** How it is reached. */
  SearchConfig config() {
    return SearchConfig.parse("http://127.0.0.1:" + port);
  }

  /** As kill -9 does. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
