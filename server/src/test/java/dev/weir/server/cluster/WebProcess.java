package dev.weir.server.cluster;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A web server in a separate process, as in a pod. Closing it kills the process. */
final class WebProcess implements AutoCloseable {
  static final String SECRET = "0123456789abcdef0123456789abcdef";

  private final Process process;
  private final int port;
  private final Path log;

  private WebProcess(Process process, int port, Path log) {
    this.process = process;
    this.port = port;
    this.log = log;
  }

  /**
   * Starts the server; use {@link #awaitReady} to wait until it is ready.
   *
   * @param folder directory for the server's files
   * @param variables environment variables in addition to those that every pod has
   */
  static WebProcess start(Path folder, String adminToken, Map<String, String> variables)
      throws IOException {
    write(folder, PodEnvironment.ADMIN_FOLDER, "token", adminToken);
    write(folder, PodEnvironment.COMPONENT_TOKEN_FOLDER, "token", SECRET);
    write(folder, PodEnvironment.STORAGE_FOLDER, "access-key-id", TestingS3Server.ACCESS_KEY);
    write(folder, PodEnvironment.STORAGE_FOLDER, "secret-access-key", TestingS3Server.SECRET_KEY);
    write(folder, PodEnvironment.DATABASE_FOLDER, "username", "postgres");
    write(folder, PodEnvironment.DATABASE_FOLDER, "password", "postgres");
    int port = TestingPorts.findFree();
    Path log = folder.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Xmx300m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dquarkus.http.port=" + port,
            "-jar",
            Path.of("target/quarkus-app/quarkus-run.jar").toAbsolutePath().toString());
    Map<String, String> environment = builder.environment();
    environment.putAll(variables);
    environment.put(PodEnvironment.ROLE, "web");
    environment.put(PodEnvironment.ROOT, folder.toString());
    environment.put(PodEnvironment.DATA, folder.resolve("data").toString());
    environment.put(PodEnvironment.POD, folder.getFileName().toString());
    environment.put(PodEnvironment.ADDRESS, "127.0.0.1");
    environment.put(PodEnvironment.PUBLIC_URL, "http://127.0.0.1:" + port);
    environment.put(PodEnvironment.JOBS_MAX, "0");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    return new WebProcess(process, port, log);
  }

  private static void write(Path root, String folder, String name, String text) throws IOException {
    Path there = Files.createDirectories(root.resolve(folder.substring(1)));
    Files.writeString(there.resolve(name), text);
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  long pid() {
    return process.pid();
  }

  /** Waits until the server is ready. */
  void awaitReady() throws IOException, InterruptedException {
    while (!isReady()) {
      if (!process.isAlive()) {
        throw new IOException("the web server exited: " + lastLines());
      }
      Thread.sleep(100);
    }
  }

  private boolean isReady() {
    try {
      HttpURLConnection requested =
          (HttpURLConnection) URI.create(url() + "/health/ready").toURL().openConnection();
      return requested.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Returns the last lines of the server's log. */
  String lastLines() throws IOException {
    List<String> lines = Files.readAllLines(log);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
