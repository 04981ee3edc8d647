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
 * A real OpenSearch server on a local port, which can be killed and restarted with its data. Maven
 * downloads the server (70 MB) on first use.
 */
final class TestingOpenSearch implements AutoCloseable {
  private static final long START_SECONDS_MAX = 120;

  /**
   * The directory of the OpenSearch launcher's sources. The path is relative to the module
   * directory, in which tests run.
   */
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
    assertThat(resolved).as("Maven output:%n%s", Files.readString(log)).isZero();
    TestingOpenSearch server =
        new TestingOpenSearch(folder, Files.readString(classPath), TestingPorts.findFree());
    server.start();
    return server;
  }

  /** Starts or restarts the server and waits until it responds. */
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
    while (!request("GET", "/_cluster/health?wait_for_status=yellow")
        .contains("\"timed_out\":false")) {
      if (!process.isAlive() || System.nanoTime() > end) {
        close();
        throw new IOException("OpenSearch did not start; it says\n" + Files.readString(log));
      }
      Thread.sleep(100);
    }
  }

  /** Sends a request and returns the response body, or an empty string if there is no response. */
  String request(String method, String path) throws InterruptedException {
    return request(method, path, "");
  }

  /**
   * Sends a request with a JSON body and returns the response body, or an empty string if there is
   * no response.
   */
  String request(String method, String path, String body) throws InterruptedException {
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

  /** Returns the configuration for connecting to this server. */
  SearchConfig config() {
    return SearchConfig.parse("http://127.0.0.1:" + port);
  }

  /** Kills the server with SIGKILL. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
