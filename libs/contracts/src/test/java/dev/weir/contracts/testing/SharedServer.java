package dev.weir.contracts.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server that starts on first use, serves every test class of a JVM, and stops when the JVM
 * exits. Store it in a static field, and give each user its own database or namespace. A test that
 * stops or reconfigures a server starts its own. Thread-safe.
 */
public final class SharedServer<T> {
  private final Starter<T> starter;
  private final Stopper<T> stopper;
  private @Nullable T server;

  /** Starts a server, which may store its files in an empty directory that is deleted at exit. */
  public interface Starter<T> {
    T start(Path directory) throws Exception;
  }

  /** Stops a server. Runs in a shutdown hook. */
  public interface Stopper<T> {
    void stop(T server) throws Exception;
  }

  public SharedServer(Starter<T> starter, Stopper<T> stopper) {
    this.starter = starter;
    this.stopper = stopper;
  }

  /** Returns the server, which the caller must not stop. The next call retries a failed start. */
  public synchronized T get() {
    if (server == null) {
      try {
        server = start();
      } catch (RuntimeException e) {
        // Not wrapped, so that a failed assumption still skips the test.
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException("the shared server did not start", e);
      }
    }
    return server;
  }

  private T start() throws Exception {
    Path directory = Files.createTempDirectory("weir-shared-server");
    try {
      T started = starter.start(directory);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(started, directory)));
      return started;
    } catch (Exception e) {
      delete(directory);
      throw e;
    }
  }

  private void stop(T started, Path directory) {
    try {
      stopper.stop(started);
      delete(directory);
    } catch (Exception e) {
      throw new IllegalStateException("the shared server did not stop cleanly", e);
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
