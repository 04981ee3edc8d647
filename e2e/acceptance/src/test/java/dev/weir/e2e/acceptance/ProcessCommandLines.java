package dev.weir.e2e.acceptance;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Samples the command lines of this JVM's descendants, which all local users can read. */
final class ProcessCommandLines {
  private ProcessCommandLines() {}

  /** Returns all command lines observed while {@code action} runs. */
  static <T> Set<String> seenDuring(Supplier<T> action) {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    CompletableFuture<T> running = CompletableFuture.supplyAsync(action);
    while (!running.isDone()) {
      ProcessHandle.current()
          .descendants()
          .forEach(process -> process.info().commandLine().ifPresent(seen::add));
    }
    running.join();
    return seen;
  }
}
