package dev.weir.operator.runtime;

import dev.weir.contracts.testing.TestingPorts;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.config.WebhookConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the operator as a separate process, as its image does. */
final class OperatorProcess implements AutoCloseable {
  private static final Path APP = Path.of("target", "quarkus-app", "quarkus-run.jar");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process process;
  private final int port;
  private final Path log;

  OperatorProcess(TestingControlPlane controlPlane, String namespace, String pod)
      throws IOException {
    this(controlPlane, namespace, pod, null);
  }

  /** Starts the operator with a webhook. */
  OperatorProcess(
      TestingControlPlane controlPlane,
      String namespace,
      String pod,
      @Nullable WebhookConfig webhook)
      throws IOException {
    port = TestingPorts.findFree();
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dquarkus.http.host=127.0.0.1",
            "-Dquarkus.http.port=" + port,
            "-jar",
            APP.toAbsolutePath().toString());
    Map<String, String> environment = builder.environment();
    environment.put("KUBECONFIG", controlPlane.kubeconfig().toString());
    environment.put(OperatorConfig.IMAGE_REPOSITORY, "registry.example.com/weir");
    environment.put(OperatorConfig.IMAGE_TAG, "1.2.3");
    environment.put(OperatorConfig.NAMESPACE, namespace);
    environment.put(OperatorConfig.WATCHED_NAMESPACES, namespace);
    environment.put(OperatorConfig.POD, pod);
    if (webhook != null) {
      environment.put(WebhookConfig.HOST, webhook.host());
      environment.put(WebhookConfig.PORT, Integer.toString(webhook.port()));
      environment.put(WebhookConfig.URL, String.valueOf(webhook.url()));
    }
    log = Path.of("target", pod + ".log");
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** Sends a GET request to the operator. */
  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the process output so far. */
  String log() throws IOException {
    return Files.readString(log);
  }

  /** Kills the process, simulating a power failure. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Stops the process gracefully, as a kubelet does, and returns its exit code. */
  int stop() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      kill();
      throw new AssertionError("the operator did not stop on SIGTERM");
    }
    return process.exitValue();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
    http.close();
  }
}
