package dev.weir.operator.runtime;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The thread pool for reconciles. It must be shut down before the Java Operator SDK, because the
 * SDK clears its caches before it waits for running reconciles. Those reconciles would find empty
 * caches and act as if no objects had been created.
 */
final class ReconcileThreads {
  private final ThreadPoolExecutor threads;

  /**
   * @param count the number of concurrent reconciles, which mostly wait for I/O
   */
  ReconcileThreads(int count) {
    threads =
        new ThreadPoolExecutor(
            count,
            count,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Returns the executor for JOSDK. Tasks submitted after shutdown are discarded. */
  ExecutorService executor() {
    return threads;
  }

  /** Discards queued reconciles and waits for running ones, up to the timeout. */
  void shutdown(Duration timeout) {
    threads.getQueue().clear();
    threads.shutdown();
    try {
      boolean ignored = threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
