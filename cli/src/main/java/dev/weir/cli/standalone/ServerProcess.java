package dev.weir.cli.standalone;

import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;
import dev.weir.contracts.config.AllocatorEnvironment;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The standalone server process, which the CLI starts, monitors and stops. */
final class ServerProcess {
  /** A normal exit, and those after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> GRACEFUL_STATUSES = Set.of(0, 129, 130, 143);

  private static final int STOP_SECONDS_MAX = 30;
  private static final long POLL_MILLIS = 25;

  /** After this time, polling slows down, so that answering it does not count as progress. */
  private static final Duration FAST_POLLING = Duration.ofSeconds(20);

  private static final long SLOW_POLL_MILLIS = 1_000;
  private static final int LOG_LINES_SHOWN = 15;

  private final Process process;
  private final DataDirectory folder;
  private final int port;

  private ServerProcess(Process process, DataDirectory folder, int port) {
    this.process = process;
    this.folder = folder;
    this.port = port;
  }

  /** Starts the server without waiting for it to become ready. */
  static ServerProcess start(DataDirectory folder, int httpPort, int flightPort, List<Path> apply) {
    try {
      Files.createDirectories(folder.logs());
      List<String> command = ServerCommandLine.line(folder.root(), httpPort, flightPort, apply);
      ProcessBuilder builder = new ProcessBuilder(command);
      AllocatorEnvironment.addTo(builder.environment());
      builder.redirectErrorStream(true);
      builder.redirectOutput(
          ProcessBuilder.Redirect.appendTo(folder.logs().resolve("weir.log").toFile()));
      builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
      ServerProcess server = new ServerProcess(builder.start(), folder, httpPort);
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start the server process", e);
    }
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  /**
   * Waits until all components are ready. Fails with UNAVAILABLE and the tail of the log if the
   * process exits or stops making {@linkplain StartupProgress progress}.
   */
  void awaitReady() throws InterruptedException {
    long started = System.nanoTime();
    StartupProgress progress = new StartupProgress();
    while (RestClient.probe(url() + "/health/ready") != 200) {
      Duration elapsed = Duration.ofNanos(System.nanoTime() - started);
      if (!process.isAlive()) {
        throw notStarted("The server exited with code " + process.exitValue() + ".");
      }
      boolean slow = elapsed.compareTo(FAST_POLLING) > 0;
      if (slow) {
        Duration cpu = process.info().totalCpuDuration().orElse(Duration.ZERO);
        Optional<String> reason = progress.findReasonToGiveUp(elapsed, cpu);
        if (reason.isPresent()) {
          throw notStarted(reason.get() + " " + describeReadiness());
        }
      }
      Terminal.progress("  starting, %d s".formatted(elapsed.toSeconds()));
      Thread.sleep(slow ? SLOW_POLL_MILLIS : POLL_MILLIS);
    }
    Terminal.endProgress();
  }

  /** Names the components that are not ready, if the server responds. */
  private String describeReadiness() {
    if (RestClient.probe(url() + "/healthz") < 0) {
      return "It does not respond on port " + port + ".";
    }
    try {
      RestClient.forCommand(url(), "").copy("/healthz", "*/*", OutputStream.nullOutputStream());
      return "It became ready only afterwards.";
    } catch (WeirException notReady) {
      return String.valueOf(notReady.getMessage());
    }
  }

  private WeirException notStarted(String message) {
    Terminal.endProgress();
    Path log = folder.logs().resolve("weir.log");
    String tail = "";
    try {
      List<String> lines = Files.readAllLines(log);
      tail =
          lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()).stream()
              .collect(Collectors.joining("\n    ", "\n    ", ""));
    } catch (IOException unreadable) {
      tail = "\n    (the log cannot be read: " + unreadable.getMessage() + ")";
    }
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        message + " Last lines of " + log + ":" + tail,
        "Run ./weir doctor.");
  }

  /** Waits for the server to exit, and stops it on Ctrl-C. */
  int awaitExit() throws InterruptedException {
    Thread canceller =
        new Thread(
            () -> {
              if (!hasCrashed()) {
                stop();
              }
            });
    Runtime.getRuntime().addShutdownHook(canceller);
    int status = process.waitFor();
    if (hasCrashed()) {
      System.err.println(
          "The server ended unexpectedly with exit status "
              + status
              + "; see "
              + folder.logs().resolve("weir.log"));
    }
    return status;
  }

  private boolean hasCrashed() {
    return !process.isAlive() && !GRACEFUL_STATUSES.contains(process.exitValue());
  }

  /** Requests a graceful shutdown and waits for it. */
  void stop() {
    process.destroy();
    try {
      if (process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
        System.err.println("Stopped.");
      } else {
        System.err.println(
            "Server process " + process.pid() + " has not stopped yet; see the server log.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Starts a lowest-priority background process that creates the JVM's AOT cache, which speeds up
   * the next server start. Does nothing if the cache exists or {@code WEIR_AOT=off} is set.
   */
  void trainInBackground() throws IOException {
    boolean enabled = !"off".equals(System.getenv("WEIR_AOT"));
    if (enabled && ServerCommandLine.canMakeAotCache()) {
      new ProcessBuilder(ServerCommandLine.trainingLine())
          .redirectErrorStream(true)
          .redirectOutput(folder.logs().resolve("aot.log").toFile())
          .start();
    }
  }
}
