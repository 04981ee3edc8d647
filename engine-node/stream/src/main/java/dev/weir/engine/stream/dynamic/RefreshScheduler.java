package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.stream.lease.LeasedWork;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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
      PeriodicTask.every("dynamic-table-list", POLL_INTERVAL, () -> reconcile(running, threads))
          .runOnCurrentThread();
    } finally {
      threads.shutdownNow();
      threads.close();
    }
  }

  /** Fails while meta is unavailable, which leaves the running refreshes alone. */
  private void reconcile(Map<String, Future<?>> running, ExecutorService threads) {
    Set<String> ids =
        store.list().stream().map(DynamicTableDefinition::id).collect(Collectors.toSet());
    running.forEach(
        (id, task) -> {
          if (!ids.contains(id)) {
            task.cancel(true);
          }
        });
    running.values().removeIf(Future::isDone);
    ids.forEach(id -> running.computeIfAbsent(id, key -> threads.submit(() -> loop.run(id))));
  }
}
