package dev.weir.server.component;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The compute node of a training run, started with the image's launcher. It is a separate process
 * because it has an AOT cache of its own: a JVM loads every class in its cache before {@code main},
 * and a compute node needs only a third of the classes of the other roles.
 */
final class TrainingComputeProcess implements AutoCloseable {
  private static final String LAUNCHER = "/opt/weir/bin/weir-server";

  /** The training process itself listens on the usual port. */
  private static final int HTTP_PORT = PodEnvironment.HTTP_PORT + 1;

  /** How long the process may take to exit, which includes writing its cache. */
  private static final long EXIT_MINUTES_MAX = 15;

  private final Process process;

  /**
   * Starts the process.
   *
   * @param variables the settings of the node
   * @param options its JVM options
   */
  TrainingComputeProcess(Map<String, String> variables, String options) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(LAUNCHER, "-Dquarkus.http.port=" + HTTP_PORT).inheritIO();
    builder.environment().keySet().removeIf(name -> name.startsWith("WEIR_"));
    builder.environment().putAll(variables);
    builder.environment().put("JDK_JAVA_OPTIONS", options);
    process = builder.start();
  }

  /** Requests the probes and the metrics, and retries each until it succeeds or times out. */
  void probe() {
    for (String path : List.of("/health/live", "/health/ready", "/metrics")) {
      StartupRetry.untilAvailable("the compute node", () -> request(path));
    }
  }

  /** Requests the path, discards the response, and returns its size in bytes. */
  private long request(String path) {
    if (!process.isAlive()) {
      throw new IllegalStateException("the compute node exited with code " + process.exitValue());
    }
    URI endpoint = URI.create("http://127.0.0.1:" + HTTP_PORT + path);
    try (InputStream response = endpoint.toURL().openStream()) {
      return response.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, "the request for " + path + " failed: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    process.destroy();
    try {
      if (!process.waitFor(EXIT_MINUTES_MAX, TimeUnit.MINUTES)) {
        throw new IOException("the compute node did not exit in " + EXIT_MINUTES_MAX + " minutes");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the compute node to exit");
    } finally {
      process.destroyForcibly();
    }
  }
}
