package dev.weir.server.app;

import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.function.IntConsumer;
import sun.misc.Signal;

/**
 * Lets a process drain before the JVM runs its shutdown hooks. The hooks run concurrently, and
 * Iceberg's hook stops the thread pool that every commit needs.
 */
final class StopSignals {
  /** Runs last, because Quarkus exits only after startup. A test JVM keeps its own handlers. */
  void onStart(@Observes @Priority(Integer.MAX_VALUE) StartupEvent event) {
    if (LaunchMode.current() == LaunchMode.NORMAL) {
      handle(Quarkus::asyncExit);
    }
  }

  /** Replaces the JVM's handlers. {@code stop} receives the exit code that the JVM would use. */
  static void handle(IntConsumer stop) {
    for (String name : List.of("TERM", "INT", "HUP")) {
      Signal.handle(new Signal(name), signal -> stop.accept(128 + signal.getNumber()));
    }
  }
}
