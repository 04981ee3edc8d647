package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.StatementRunner.Watcher;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs a query once more if it lacked memory that another query may have been using. Second
 * attempts take turns, so the query that caused the shortage fails alone. Thread-safe.
 */
final class MemoryRetry {
  /**
   * A query that reaches DuckDB's own limit is repeated only if it has run for less than this. A
   * longer one has probably used the memory itself.
   */
  private static final long SHORT_ATTEMPT_NANOS = Duration.ofSeconds(2).toNanos();

  /** How long a second attempt waits for another query to end and free its memory. */
  private static final long RELIEF_NANOS = Duration.ofSeconds(1).toNanos();

  /** How long a second attempt waits for another, which may be long or have a stalled reader. */
  private static final long TURN_NANOS = Duration.ofSeconds(5).toNanos();

  private final Lock secondAttempts = new ReentrantLock(true);
  private long started;
  private long ended;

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
   * Runs the query, twice if necessary.
   *
   * @param sink the sink of the attempts; a query that has sent rows is not repeated
   */
  void run(Watcher watcher, RestartableSink sink, Attempt attempt) throws IOException {
    if (succeeds(watcher, sink, attempt, true)) {
      return;
    }
    boolean locked = awaitTurn(watcher.canceller());
    try {
      boolean unused = succeeds(watcher, sink, attempt, false);
    } finally {
      if (locked) {
        secondAttempts.unlock();
      }
    }
  }

  private boolean succeeds(Watcher watcher, RestartableSink sink, Attempt attempt, boolean first)
      throws IOException {
    long startNanos = System.nanoTime();
    long endedBefore = start();
    MemoryWatch watch = MemoryGuard.watch(watcher::suspected);
    try (watch) {
      attempt.run(watch);
      return true;
    } catch (WeirException e) {
      boolean repeatable = first && !sink.hasOutput();
      if (lackedProcessMemory(e, watch)) {
        watcher.canceller().check();
        if (!repeatable) {
          throw DuckErrors.nodeMemoryExceeded(e);
        }
      } else if (!repeatable
          || e.code() != ErrorCode.OUT_OF_MEMORY
          || System.nanoTime() - startNanos > SHORT_ATTEMPT_NANOS
          || ranAlone(endedBefore)) {
        throw e;
      }
      return false;
    } finally {
      end();
    }
  }

  /** Counts an attempt, and returns the number of attempts that have ended. */
  private synchronized long start() {
    started++;
    return ended;
  }

  private synchronized boolean ranAlone(long endedBefore) {
    return started == endedBefore + 1;
  }

  private synchronized void end() {
    ended++;
    notifyAll();
  }

  private boolean awaitTurn(QueryCanceller canceller) {
    try {
      canceller.enterWait();
      awaitRelief();
      return secondAttempts.tryLock(TURN_NANOS, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new WeirException(ErrorCode.CANCELLED, "the query was interrupted", null, e);
    } finally {
      canceller.leaveWait();
    }
  }

  /** Waits until as many attempts have ended as are running now. */
  private synchronized void awaitRelief() throws InterruptedException {
    long awaited = started;
    long deadline = System.nanoTime() + RELIEF_NANOS;
    while (ended < awaited && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }
}
