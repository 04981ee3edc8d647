package dev.weir.engine.gateway.local;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.StatementRunner.Watcher;
import java.io.IOException;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Repeats a query that lacked memory which another query may have been using. Repetitions take
 * turns, so the query that caused the shortage fails alone. Thread-safe.
 */
final class MemoryRetry {
  /**
   * A query that reaches DuckDB's limits is repeated only if it has run for less than this, beside
   * another query. Otherwise it has probably used the memory itself.
   */
  private static final long SHORT_ATTEMPT_NANOS = Duration.ofSeconds(10).toNanos();

  /** A second attempt can meet a new large query. If it fails this soon, a third one is cheap. */
  private static final long SHORT_REPETITION_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int ATTEMPTS_MAX = 3;

  /** How long such a query waits for the others, which can continue at the limits for a time. */
  private static final Duration POOL_RELIEF = Duration.ofSeconds(15);

  /** The wait after a lack of process memory, which ends the query that caused it at once. */
  private static final Duration PROCESS_RELIEF = Duration.ofSeconds(1);

  /** The minimum wait for another second attempt, which may be long or have a stalled reader. */
  private static final long TURN_NANOS = Duration.ofSeconds(5).toNanos();

  private final Lock secondAttempts = new ReentrantLock(true);

  /** The numbers of the running attempts, which increase with their start. */
  private final NavigableSet<Long> running = new TreeSet<>();

  private long started;

  /** The number of attempts that have reached DuckDB's limits. */
  private long shortages;

  /** One execution of a query. */
  @FunctionalInterface
  interface Attempt {
    void run(MemoryWatch watch) throws IOException;
  }

  /** Returns whether an attempt failed because the process, rather than DuckDB, lacked memory. */
  static boolean lackedProcessMemory(WeirException failure, MemoryWatch watch) {
    return watch.isInterrupted() || DuckErrors.isFailedAllocation(failure);
  }

  /**
   * Runs the query, up to three times.
   *
   * @param sink the sink of the attempts; a query that has sent rows is not repeated
   */
  void run(Watcher watcher, RestartableSink sink, Attempt attempt) throws IOException {
    Optional<Duration> relief = runOnce(watcher, sink, attempt, 1);
    for (int count = 2; relief.isPresent(); count++) {
      boolean locked = awaitTurn(watcher.canceller(), relief.get());
      try {
        relief = runOnce(watcher, sink, attempt, count);
      } finally {
        if (locked) {
          secondAttempts.unlock();
        }
      }
    }
  }

  /** Returns empty on success, or how long to wait for other queries before the next attempt. */
  private Optional<Duration> runOnce(
      Watcher watcher, RestartableSink sink, Attempt attempt, int count) throws IOException {
    long startNanos = System.nanoTime();
    long number = start();
    boolean besideOlder = hasOlder(number);
    long earlierShortages = countShortages();
    MemoryWatch watch = MemoryGuard.watch(watcher::suspected);
    try (watch) {
      attempt.run(watch);
      return Optional.empty();
    } catch (WeirException e) {
      boolean repeatable = count < ATTEMPTS_MAX && !sink.hasOutput();
      if (lackedProcessMemory(e, watch)) {
        watcher.canceller().check();
        if (!repeatable || count > 1) {
          throw DuckErrors.nodeMemoryExceeded(e);
        }
        return Optional.of(PROCESS_RELIEF);
      }
      if (e.code() == ErrorCode.OUT_OF_MEMORY) {
        boolean contended = recordShortage(earlierShortages) || besideOlder;
        long shortNanos = count == 1 ? SHORT_ATTEMPT_NANOS : SHORT_REPETITION_NANOS;
        if (repeatable && contended && System.nanoTime() - startNanos < shortNanos) {
          return Optional.of(POOL_RELIEF);
        }
      }
      throw e;
    } finally {
      end(number);
    }
  }

  private synchronized long start() {
    running.add(++started);
    return started;
  }

  private synchronized long countShortages() {
    return shortages;
  }

  /** Returns whether another attempt is running, or has reached the limits since the count. */
  private synchronized boolean recordShortage(long earlierCount) {
    return shortages++ > earlierCount || running.size() > 1;
  }

  private synchronized boolean hasOlder(long number) {
    return running.lower(number) != null;
  }

  private synchronized void end(long number) {
    running.remove(number);
    notifyAll();
  }

  private boolean awaitTurn(QueryCanceller canceller, Duration relief) {
    try {
      canceller.enterWait();
      awaitRunning(relief);
      return secondAttempts.tryLock(Math.max(TURN_NANOS, relief.toNanos()), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new WeirException(ErrorCode.CANCELLED, "the query was interrupted", null, e);
    } finally {
      canceller.leaveWait();
    }
  }

  /** Waits until the attempts that are running now have ended and freed their memory. */
  private synchronized void awaitRunning(Duration timeout) throws InterruptedException {
    long next = started + 1;
    long deadline = System.nanoTime() + timeout.toNanos();
    while (hasOlder(next) && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }
}
