package dev.weir.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.build.VirtualEnvironments;
import dev.weir.contracts.json.JsonMappers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A third-party engine that queries Parquet files from a Python process with its own virtual
 * environment. Not thread-safe.
 */
public final class PythonPeer implements AutoCloseable {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int EXIT_SECONDS_MAX = 30;

  /** Python packages of each supported engine, keyed by the name used in {@code peers.py}. */
  public static final Map<String, List<String>> PACKAGES =
      Map.of(
          "datafusion", List.of("datafusion==56.0.0", "pyarrow==27.0.0"),
          "polars", List.of("polars==2.2.0"),
          "clickhouse", List.of("chdb==4.6.0"));

  /**
   * The outcome of one query.
   *
   * @param nanos wall time from submission to the last row
   * @param sums the sum of each column's numbers
   * @param error the engine's message if the query failed; the other values are then zero or empty
   */
  public record Outcome(long nanos, long rows, List<Double> sums, @Nullable String error) {}

  private final Process process;
  private final Writer requests;
  private final BufferedReader responses;
  private final Path script;

  private PythonPeer(Process process, Path script) {
    this.process = process;
    this.requests = process.outputWriter();
    this.responses = process.inputReader();
    this.script = script;
  }

  /**
   * Starts an engine, installing it first if necessary.
   *
   * @param engine a key of {@link #PACKAGES}
   * @param tables Parquet file by table name
   */
  public static PythonPeer start(String engine, Map<String, Path> tables) throws IOException {
    return start(engine, tables, Map.of());
  }

  /** Starts ClickHouse on its own storage, in a new or existing directory. */
  public static PythonPeer startClickHouse(Path storage) throws IOException {
    return start("clickhouse", Map.of(), Map.of("PEER_STORAGE", storage.toString()));
  }

  private static PythonPeer start(
      String engine, Map<String, Path> tables, Map<String, String> environment) throws IOException {
    Path python = VirtualEnvironments.python(String.join("\n", PACKAGES.get(engine)));
    Path script = Files.createTempFile("weir-bench-peers", ".py");
    try (InputStream text = PythonPeer.class.getResourceAsStream("/dev/weir/bench/peers.py")) {
      Files.write(script, text.readAllBytes());
    }
    List<String> command = new ArrayList<>(List.of(python.toString(), script.toString(), engine));
    tables.forEach((table, file) -> command.add(table + "=" + file));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    PythonPeer peer = new PythonPeer(process, script);
    var unused = peer.read();
    return peer;
  }

  /** Runs a query to completion. */
  public Outcome run(String statement) throws IOException {
    requests.write(JSON.writeValueAsString(statement) + "\n");
    requests.flush();
    JsonNode response = read();
    return new Outcome(
        response.path("nanos").asLong(),
        response.path("rows").asLong(),
        response.path("sums").valueStream().map(JsonNode::asDouble).toList(),
        response.path("error").textValue());
  }

  /** Like {@link #run}, but throws if the statement fails. */
  public Outcome require(String statement) throws IOException {
    Outcome outcome = run(statement);
    if (outcome.error() != null) {
      throw new IOException("the peer engine failed: " + outcome.error());
    }
    return outcome;
  }

  private JsonNode read() throws IOException {
    String line = responses.readLine();
    if (line == null) {
      throw new IOException("the peer engine's process has exited");
    }
    return JSON.readTree(line);
  }

  @Override
  public void close() throws IOException {
    // The end of its input lets the engine close its storage.
    try {
      requests.close();
      process.waitFor(EXIT_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroy();
    }
    Files.deleteIfExists(script);
  }
}
