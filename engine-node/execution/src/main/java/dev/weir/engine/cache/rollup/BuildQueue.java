package dev.weir.engine.cache.rollup;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.duckdb.RollupScans;
import dev.weir.engine.execution.duckdb.RollupStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work on rollups in the background, one task at a time and each with a deadline. Thread-safe.
 */
final class BuildQueue implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BuildQueue.class);
  private static final int WAITING_MAX = 32;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  /** DuckDB loses an interrupt that arrives before execution starts, so it is repeated. */
  private static final Duration INTERRUPT_INTERVAL = Duration.ofMillis(100);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("rollups").factory());
  private final Set<Rollup> pending = new HashSet<>();
  private volatile boolean closed;

  /**
   * Schedules a task, unless the rollup already has one or the queue is full.
   *
   * @param abandoned polled while the task runs; true interrupts the task
   */
  synchronized void submit(
      Rollup rollup,
      RollupStatement statement,
      Duration timeout,
      BooleanSupplier abandoned,
      Consumer<RollupScans> task) {
    if (closed || pending.size() >= WAITING_MAX || !pending.add(rollup)) {
      return;
    }
    thread.execute(
        () -> {
          Deadline deadline = new Deadline(Instant.now().plus(timeout), abandoned);
          try (PeriodicTask ignored =
              PeriodicTask.every("rollup-deadline", INTERRUPT_INTERVAL, deadline::enforce)
                  .start()) {
            task.accept(statement.scans(deadline, deadline.end));
          } finally {
            finish(rollup);
          }
        });
  }

  private synchronized void finish(Rollup rollup) {
    pending.remove(rollup);
  }

  synchronized boolean contains(Rollup rollup) {
    return pending.contains(rollup);
  }

  synchronized int size() {
    return pending.size();
  }

  private final class Deadline implements Cancellation {
    private final Instant end;
    private final BooleanSupplier abandoned;
    private volatile Runnable session = () -> {};

    Deadline(Instant end, BooleanSupplier abandoned) {
      this.end = end;
      this.abandoned = abandoned;
    }

    private boolean isOver() {
      return closed || Instant.now().isAfter(end) || abandoned.getAsBoolean();
    }

    void enforce() {
      if (isOver()) {
        session.run();
      }
    }

    @Override
    public void enterSession(Runnable cancel) {
      session = cancel;
      check();
    }

    @Override
    public void leaveSession() {
      session = () -> {};
    }

    @Override
    public void check() {
      if (isOver()) {
        throw new RollupException(Refusal.BUILD_FAILED);
      }
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn("timed out waiting for a rollup build to stop");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
