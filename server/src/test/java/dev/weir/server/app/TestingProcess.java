package dev.weir.server.app;

import dev.weir.contracts.testing.TestingPorts;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The all-in-one process in the JVM of the tests, on a data folder and ports of its own, with
 * limits for live sockets that a test can reach: one process for all tests, because the SQL
 * engine's driver is found by the class loader that asked first, and a process with other settings
 * has another one.
 */
public final class TestingProcess implements QuarkusTestResourceLifecycleManager {
  static final int SOCKETS_MAX = 6;
  static final int SOCKETS_OF_USER_MAX = 4;

  private Path data;

  @Override
  public Map<String, String> start() {
    // Switches of the build come along, and the process knows no such settings.
    System.clearProperty("weir.ui.skip");
    try {
      data = Files.createTempDirectory("weir-process");
      // Both names of the port: the process asks itself at the port that it was configured with.
      String port = String.valueOf(TestingPorts.findFree());
      return Map.ofEntries(
          Map.entry("weir.data", data.toString()),
          Map.entry("weir.flight.port", "0"),
          Map.entry("quarkus.http.port", port),
          Map.entry("quarkus.http.test-port", port),
          Map.entry("weir.live.sockets-max", String.valueOf(SOCKETS_MAX)),
          Map.entry("weir.live.sockets-of-user-max", String.valueOf(SOCKETS_OF_USER_MAX)),
          Map.entry("weir.live.ping-every", "1s"),
          Map.entry(
              "weir.mail.server", "smtp://127.0.0.1:" + TestingPorts.findFree() + "?tls=none"),
          Map.entry("weir.mail.from", "weir@example.com"),
          Map.entry("weir.webhook.allow", "127.0.0.1"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void stop() {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
