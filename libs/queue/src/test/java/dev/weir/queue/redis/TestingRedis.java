package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.queue.TestingPrograms;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redis.embedded.core.ExecutableProvider;

/** A real Redis on a local port, which can be killed and restarted with its data. */
public final class TestingRedis implements AutoCloseable {
  private final List<String> command;
  private final int port;
  private Process process;

  private TestingRedis(List<String> command, int port) throws IOException, InterruptedException {
    this.command = command;
    this.port = port;
    start();
  }

  /**
   * Starts a Redis that writes each change to disk before acknowledging it.
   *
   * @param folder directory for the executable and the data
   * @param settings additional command-line arguments
   */
  public static TestingRedis start(Path folder, String... settings)
      throws IOException, InterruptedException {
    return start(embedded(folder), folder, settings);
  }

  /** Like {@link #start}, with the installed Redis 7 or newer. Skips the test if there is none. */
  static TestingRedis startInstalled(Path folder, String... settings)
      throws IOException, InterruptedException {
    return start(TestingPrograms.require("redis-server"), folder, settings);
  }

  /** Starts a Sentinel that monitors {@code master} as "jobs" and fails over on its own. */
  static TestingRedis startSentinel(Path folder, TestingRedis master, String... settings)
      throws IOException, InterruptedException {
    int port = TestingPorts.findFree();
    Path file =
        Files.writeString(
            folder.resolve("sentinel.conf"),
            """
            port %d
            bind 127.0.0.1
            sentinel monitor jobs 127.0.0.1 %d 1
            sentinel down-after-milliseconds jobs 2000
            sentinel failover-timeout jobs 5000
            %s
            """
                .formatted(port, master.port, String.join("\n", settings)));
    return new TestingRedis(List.of(embedded(folder), file.toString(), "--sentinel"), port);
  }

  private static String embedded(Path folder) throws IOException {
    return ExecutableProvider.newJarResourceProvider(folder.toFile()).get().getPath();
  }

  private static TestingRedis start(String program, Path folder, String... settings)
      throws IOException, InterruptedException {
    int port = TestingPorts.findFree();
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", ""));
    command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    command.addAll(List.of("--dir", folder.toString()));
    command.addAll(List.of(settings));
    return new TestingRedis(command, port);
  }

  /** Restarts the server and waits until it has loaded its data. */
  public void start() throws IOException, InterruptedException {
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    // A server that requires a password replies with an error, which also shows that it is up.
    String reply = "";
    while (reply.isEmpty() || reply.contains("LOADING")) {
      if (!process.isAlive()) {
        throw new IOException("redis-server ended with " + process.exitValue());
      }
      Thread.sleep(20);
      reply = send("PING");
    }
  }

  /**
   * Sends a command and returns the bulk string reply, or else the reply's first line. Returns an
   * empty string if there is no reply.
   */
  String send(String line) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
      BufferedReader reply =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String first = String.valueOf(reply.readLine());
      if (!first.matches("\\$\\d+")) {
        return first;
      }
      StringBuilder bulk = new StringBuilder();
      for (int i = Integer.parseInt(first.substring(1)); i > 0; i--) {
        bulk.append((char) reply.read());
      }
      return bulk.toString();
    } catch (IOException e) {
      return "";
    }
  }

  /** Deletes all keys. */
  void clear() {
    require("FLUSHALL");
  }

  /** Runs a command that must reply OK. */
  void require(String line) {
    String reply = send(line);
    if (!reply.equals("+OK")) {
      throw new UncheckedIOException(new IOException("Redis says: " + reply));
    }
  }

  public int port() {
    return port;
  }

  /** Returns the connection settings of this server. */
  public RedisConfig config() {
    return RedisConfig.parse("redis://127.0.0.1:" + port);
  }

  /** Kills the server with SIGKILL. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
  }
}
