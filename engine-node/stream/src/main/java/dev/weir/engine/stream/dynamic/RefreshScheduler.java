package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.lease.LeasedWork;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Runs a {@link RefreshLoop} for each dynamic table. All loops share one lease, so that tables with
 * a common source take turns in one process instead of failing each other's commits.
 */
final class RefreshScheduler implements LeasedWork {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final DynamicTableStore store;
  private final RefreshLoop loop;

  RefreshScheduler(DynamicTableStore store, RefreshLoop loop) {
    this.store = store;
    this.loop = loop;
  }

  @Override
  public Set<String> names() {
    return store.list().isEmpty() ? Set.of() : Set.of("scheduler");
  }

  @Override
  public void run(String name) throws InterruptedException {
    Map<String, Future<?>> running = new HashMap<>();
    // Platform threads, because calls into DuckDB would pin the carriers of virtual threads.
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("weir-dynamic-table").factory());
    try {
      while (true) {
        Set<String> ids = listIds().orElse(Set.copyOf(running.keySet()));
        running.forEach(
            (id, task) -> {
              if (!ids.contains(id)) {
                task.cancel(true);
              }
            });
        running.values().removeIf(Future::isDone);
        ids.forEach(id -> running.computeIfAbsent(id, key -> threads.submit(() -> loop.run(id))));
        Thread.sleep(POLL_INTERVAL);
      }
    } finally {
      threads.shutdownNow();
      threads.close();
    }
  }

  /** Returns empty while meta is unavailable, which must not cancel the running refreshes. */
  private Optional<Set<String>> listIds() throws InterruptedException {
    try {
      return Optional.of(
          store.list().stream().map(DynamicTableDefinition::id).collect(Collectors.toSet()));
    } catch (WeirException unavailable) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return Optional.empty();
    }
  }
}
