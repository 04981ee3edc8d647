package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs the checks that a {@link CheckSchedule} requires, and the refreshes that they find due. Each
 * cluster has its own threads for refreshes, so that a slow or unavailable cluster delays neither
 * the checks nor other clusters. A table has at most one task, which bounds the queues.
 * Thread-safe.
 */
final class CheckDispatcher implements AutoCloseable {
  private static final int CHECK_THREADS_MAX = 8;
  private static final int REFRESH_THREADS_PER_CLUSTER_MAX = 64;
  private static final Duration IDLE_THREAD_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /** The definitions are also listed at this interval, in case a notification is missed. */
  private static final Duration LIST_INTERVAL = Duration.ofMinutes(5);

  private final DynamicTableStore store;
  private final RefreshCheck check;
  private final DynamicTableMetrics metrics;
  private final long startedNanos = System.nanoTime();
  private final CheckSchedule schedule = new CheckSchedule();
  private final AtomicBoolean definitionsChanged = new AtomicBoolean();
  private final PeriodicTask dispatcher =
      PeriodicTask.paced("dynamic-table-list", RETRY_DELAY, this::dispatch);
  private final ExecutorService checks = newPool(CHECK_THREADS_MAX);

  /** Confined to the dispatcher. */
  private long listDueMillis;

  // Guarded by this.
  private final Map<Optional<String>, ExecutorService> refreshes = new HashMap<>();
  private final Map<String, Future<?>> tasks = new HashMap<>();
  private boolean closed;

  CheckDispatcher(DynamicTableStore store, RefreshCheck check, DynamicTableMetrics metrics) {
    this.store = store;
    this.check = check;
    this.metrics = metrics;
  }

  /** Platform threads, because calls into DuckDB would pin the carriers of virtual threads. */
  private static ExecutorService newPool(int threadsMax) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threadsMax,
            threadsMax,
            IDLE_THREAD_TIMEOUT.toMillis(),
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("weir-dynamic-table").factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Runs until the thread is interrupted. */
  void run() throws InterruptedException {
    dispatcher.runOnCurrentThread();
  }

  void changed(MetaChanges changes) {
    if (changes.affectsRecords(DynamicTableDefinition.KIND)) {
      definitionsChanged.set(true);
    }
    schedule.changed(changes);
    dispatcher.wake();
  }

  /** Fails while meta is unavailable, which leaves the running refreshes alone. */
  private Duration dispatch() {
    if (definitionsChanged.getAndSet(false) || nowMillis() >= listDueMillis) {
      // Cleared first, so that a failed listing is repeated.
      listDueMillis = 0;
      schedule.replace(store.listIds()).forEach(this::cancel);
      listDueMillis = nowMillis() + LIST_INTERVAL.toMillis();
    }
    schedule.takeDue(nowMillis()).forEach(this::startCheck);
    return schedule.untilDue(nowMillis());
  }

  private synchronized void startCheck(String id) {
    tasks.put(id, checks.submit(() -> runTask(id, false)));
  }

  private synchronized void startRefresh(String id, Optional<String> cluster) {
    if (!closed && tasks.containsKey(id)) {
      ExecutorService pool =
          refreshes.computeIfAbsent(cluster, unused -> newPool(REFRESH_THREADS_PER_CLUSTER_MAX));
      tasks.put(id, pool.submit(() -> runTask(id, true)));
    } else {
      metrics.forget(id);
    }
  }

  private synchronized void cancel(String id) {
    Future<?> task = tasks.remove(id);
    if (task != null) {
      task.cancel(true);
    }
    metrics.forget(id);
  }

  /** A refresh starts with another check, because the table may have changed while it waited. */
  private void runTask(String id, boolean mayRefresh) {
    AtomicReference<Duration> retryDelay = new AtomicReference<>(RefreshCheck.CHECK_INTERVAL_MAX);
    AtomicReference<RefreshCheck.Result> result = new AtomicReference<>();
    try {
      // A task with a single run, for the log and the metrics that all background tasks have.
      PeriodicTask.every(
              "dynamic-table",
              PeriodicTask.DONE,
              () -> result.set(check.run(id, mayRefresh, retryDelay::set)))
          .about(id)
          .runOnCurrentThread();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    switch (result.get()) {
      case RefreshCheck.RefreshDue due -> startRefresh(id, Optional.ofNullable(due.cluster()));
      case NextCheck next -> finish(id, next);
      case null -> finish(id, NextCheck.after(retryDelay.get()));
    }
  }

  private synchronized void finish(String id, NextCheck next) {
    tasks.remove(id);
    if (!schedule.finished(id, next, nowMillis())) {
      metrics.forget(id);
    }
    dispatcher.wake();
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
  }

  /** Interrupts the tasks and waits for them. Call it after {@link #run} has ended. */
  @Override
  public void close() {
    List<ExecutorService> pools = new ArrayList<>(List.of(checks));
    synchronized (this) {
      closed = true;
      pools.addAll(refreshes.values());
    }
    pools.forEach(ExecutorService::shutdownNow);
    pools.forEach(ExecutorService::close);
    metrics.forgetAll();
  }
}
