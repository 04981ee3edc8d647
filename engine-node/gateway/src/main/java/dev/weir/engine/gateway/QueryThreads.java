package dev.weir.engine.gateway;

import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.task.SharedLimit;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The threads of submitted statements, one for each that is running or queued. There is no queue
 * for a thread, so that all queuing happens in admission control, which is fair. Thread-safe.
 */
final class QueryThreads {
  private static final long IDLE_THREAD_SECONDS = 30;

  private final IntSupplier limit;
  private final Map<String, Integer> byPrincipal = new HashMap<>();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_THREAD_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("query-", 0).factory());
  private int total;

  /**
   * Creates the pool.
   *
   * @param limit supplies the {@link SharedLimit} on the number of statements
   */
  QueryThreads(IntSupplier limit) {
    this.limit = limit;
  }

  /**
   * Runs a principal's statement.
   *
   * @throws RejectedExecutionException if the limit is reached or the pool is shut down
   */
  void execute(String principal, Runnable statement) {
    reserve(principal, limit.getAsInt());
    boolean started = false;
    try {
      threads.execute(
          Tracing.wrap(
              () -> {
                try {
                  statement.run();
                } finally {
                  release(principal);
                }
              }));
      started = true;
    } finally {
      if (!started) {
        release(principal);
      }
    }
  }

  private synchronized void reserve(String principal, int max) {
    if (!SharedLimit.admits(max, total, byPrincipal.getOrDefault(principal, 0))) {
      throw new RejectedExecutionException(total + " statements have a thread");
    }
    total++;
    byPrincipal.merge(principal, 1, Integer::sum);
  }

  private synchronized void release(String principal) {
    total--;
    byPrincipal.computeIfPresent(principal, (key, own) -> own == 1 ? null : own - 1);
  }

  /** Rejects further statements. */
  void shutdown() {
    threads.shutdown();
  }

  /** Returns whether all statements have ended within the timeout. */
  boolean awaitTermination(Duration timeout) throws InterruptedException {
    return threads.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}
