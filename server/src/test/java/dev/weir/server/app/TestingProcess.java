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
 * Runs the standalone server in the test JVM, with its own data directory and ports. Its WebSocket
 * limits are low enough for tests to reach.
 *
 * <p>All tests must share one instance. A server with other settings would get another class
 * loader, but the DuckDB driver works only in the first class loader that loads it.
 */
public final class TestingProcess implements QuarkusTestResourceLifecycleManager {
  static final int SOCKETS_MAX = 6;
  static final int SOCKETS_OF_USER_MAX = 4;

  private Path data;

  @Override
  public Map<String, String> start() {
    // Clear the Maven build's own weir.* properties, which the server would reject as unknown
    // settings.
    System.clearProperty("weir.ui.skip");
    try {
      data = Files.createTempDirectory("weir-process");
      // Set both port properties, because the server calls itself on the port that it was
      // configured with.
      String port = String.valueOf(TestingPorts.findFree());
      Map<String, String> settings =
          Map.ofEntries(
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
      // ServerSettings reads system properties, and Quarkus adds the result only to its own config.
      settings.forEach(System::setProperty);
      return settings;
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
