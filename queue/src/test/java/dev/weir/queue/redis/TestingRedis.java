package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.testing.TestingPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redis.embedded.core.ExecutableProvider;

/** A real Redis on a port of this machine, which can be killed and started again over its files. */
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
   * Starts one that writes each change to disk before it acknowledges it.
   *
   * @param folder for its program and its files
   * @param settings more of them, as on its command line
   */
  public static TestingRedis start(Path folder, String... settings)
      throws IOException, InterruptedException {
    int port = TestingPorts.findFree();
    List<String> command = new ArrayList<>();
    command.add(ExecutableProvider.newJarResourceProvider(folder.toFile()).get().getPath());
    command.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", ""));
    command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    command.addAll(List.of("--dir", folder.toString()));
    command.addAll(List.of(settings));
    return new TestingRedis(command, port);
  }

  /** Starts it again and waits until it has read its files. */
  public void start() throws IOException, InterruptedException {
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    // One that wants a password answers with an error, and so works.
    String answer = "";
    while (answer.isEmpty() || answer.contains("LOADING")) {
      if (!process.isAlive()) {
        throw new IOException("redis-server ended with " + process.exitValue());
      }
      Thread.sleep(20);
      answer = ask("PING");
    }
  }

  /** The first line of the answer to a command; empty when there is none. */
  private String ask(String line) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
      BufferedReader answer =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      return String.valueOf(answer.readLine());
    } catch (IOException e) {
      return "";
    }
  }

  /** Deletes everything. */
  void clear() {
    String answer = ask("FLUSHALL");
    if (!answer.equals("+OK")) {
      throw new UncheckedIOException(new IOException("Redis says: " + answer));
    }
  }

  /** The port on which it listens. */
  public int port() {
    return port;
  }

  /** How it is reached. */
  public RedisConfig config() {
    return RedisConfig.parse("redis://127.0.0.1:" + port);
  }

  /** As kill -9 does. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
  }
}
