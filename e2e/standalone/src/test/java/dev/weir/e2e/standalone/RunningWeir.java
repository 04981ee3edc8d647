package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.ProcessRecord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs this checkout's launcher with its own data directory and port, as a user would. Closing it
 * stops any process that it started.
 */
public final class RunningWeir implements AutoCloseable {
  /**
   * JVM options for a server that ends before the optimizing compiler would pay off. The acceptance
   * test of the archive verifies the bytecode.
   */
  public static final String SHORT_LIVED_JVM =
      "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(15);

  /** The output and exit code of a command. */
  public record Outcome(int exitCode, String out, String err) {}

  private final Path root = repositoryRoot();
  private final Path data;
  private final Map<String, String> variables = new HashMap<>();
  private final int port = TestingPorts.findFreeForWeir();

  /**
   * Creates the fixture. The Weir process uses the JVM startup cache if one exists, but does not
   * create one.
   */
  public RunningWeir(Path data) {
    this.data = data;
  }

  /** Returns the repository root, regardless of the module in which the tests run. */
  static Path repositoryRoot() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.exists(folder.resolve("weir"))) {
      folder = folder.getParent();
    }
    return folder;
  }

  /** Adds environment variables to all later commands. */
  public RunningWeir with(Map<String, String> more) {
    variables.putAll(more);
    return this;
  }

  public Path data() {
    return data;
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  int port() {
    return port;
  }

  public int postgresPort() {
    return port + TestingPorts.POSTGRES_PORT_DISTANCE;
  }

  int flightPort() {
    return port + TestingPorts.FLIGHT_PORT_DISTANCE;
  }

  public String token() {
    return DataDirectory.at(data).adminToken().orElseThrow();
  }

  /** Returns a REST client authenticated as the administrator. */
  TestingApi api() {
    return new TestingApi(URI.create(url()), token());
  }

  ProcessRecord process() {
    return ProcessRecord.read(DataDirectory.at(data)).orElseThrow();
  }

  /** Starts Weir in the background and waits until it and the applied resources are ready. */
  public Outcome up(String... args) {
    List<String> all = new ArrayList<>(List.of("up", "--detach"));
    all.addAll(Arrays.asList(args));
    return succeed(all.toArray(String[]::new));
  }

  /** Like {@link #up}, for a server that ends before the optimizing compiler would pay off. */
  void upWithQuickCompiler(String... args) {
    variables.put("JAVA_TOOL_OPTIONS", SHORT_LIVED_JVM);
    try {
      up(args);
    } finally {
      variables.remove("JAVA_TOOL_OPTIONS");
    }
  }

  /** Runs a command that must succeed. */
  public Outcome succeed(String... args) {
    Outcome outcome = run(args);
    assertThat(outcome.exitCode())
        .as(
            "%s%nout: %s%nerr: %s%nlog: %s",
            Arrays.toString(args), outcome.out(), outcome.err(), logTail())
        .isZero();
    return outcome;
  }

  /** Runs a command. */
  public Outcome run(String... args) {
    List<String> command = new ArrayList<>(List.of(root.resolve("weir").toString()));
    command.addAll(Arrays.asList(args));
    return execute(command);
  }

  /** Runs an arbitrary executable in the environment that points {@code ./weir} at this process. */
  Outcome execute(List<String> command) {
    return execute(command, COMMAND_TIMEOUT);
  }

  /** After the timeout, kills the command with its descendants and returns the exit code -1. */
  Outcome execute(List<String> command, Duration timeout) {
    try {
      Path out = Files.createTempFile("weir-out", ".txt");
      Path err = Files.createTempFile("weir-err", ".txt");
      Process process =
          prepare(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
      process.getOutputStream().close();
      boolean ended = process.waitFor(timeout);
      if (!ended) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
      }
      Outcome outcome =
          new Outcome(
              ended ? process.exitValue() : -1,
              Files.readString(out),
              Files.readString(err)
                  + (ended ? "" : "\nKilled after " + timeout.toSeconds() + " s."));
      Files.delete(out);
      Files.delete(err);
      return outcome;
    } catch (IOException e) {
      throw new AssertionError("cannot run " + command, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Prepares a command with the environment that points {@code ./weir} at this process. */
  ProcessBuilder prepare(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    builder.environment().putAll(variables);
    builder.environment().put("WEIR_NO_BUILD", "1");
    builder.environment().put("WEIR_AOT", "off");
    builder.environment().put("WEIR_DATA", data.toString());
    builder.environment().put("WEIR_PORT", String.valueOf(port));
    builder.environment().put("WEIR_URL", url());
    DataDirectory.at(data)
        .adminToken()
        .ifPresent(token -> builder.environment().put("WEIR_TOKEN", token));
    return builder;
  }

  /** Kills the process without warning, as a power failure would, and waits for it to exit. */
  public void killHard() {
    ProcessHandle process = ProcessHandle.of(process().pid()).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
  }

  private String logTail() {
    try {
      List<String> lines = Files.readAllLines(data.resolve("logs").resolve("weir.log"));
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    } catch (IOException none) {
      return "(none)";
    }
  }

  @Override
  public void close() {
    run("down");
  }
}
