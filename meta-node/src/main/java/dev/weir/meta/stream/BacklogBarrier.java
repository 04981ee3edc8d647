package dev.weir.meta.stream;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.KeyWatches;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** Waits until a table contains the streamed rows that are acknowledged so far. Thread-safe. */
public final class BacklogBarrier {
  /** Twice the default commit interval, and below the read timeouts of Iceberg clients. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  /**
   * Half of {@code quarkus.thread-pool.max-threads}. Each waiter occupies a thread of that pool,
   * which also serves the applier's commit and every other catalog request.
   */
  private static final int WAITERS_MAX = 8;

  private static final int TIMED_OUT_LOGS_MAX = 1_000;

  /** With this time of the last commit, the commit interval counts as elapsed. */
  private static final long DUE = 0;

  private final Semaphore waiters = new Semaphore(WAITERS_MAX);

  /** The applied sequence, by log ID, at which a wait has timed out without any progress. */
  private final Cache<String, Long> timedOut =
      Caffeine.newBuilder().maximumSize(TIMED_OUT_LOGS_MAX).build();

  private final MetaLog log;
  private final KeyWatches watches;
  private final Clock clock;

  public BacklogBarrier(MetaLog log, KeyWatches watches, Clock clock) {
    this.log = log;
    this.watches = watches;
    this.clock = clock;
  }

  /**
   * Waits for the present backlog, unless it {@link #isStalled} by then. Later rows do not extend
   * the wait. After a timeout, no call waits until the applier makes progress.
   *
   * @return whether the table has a log, and may therefore have changed
   */
  public boolean await(String tenant, String table) throws InterruptedException {
    TableLog first = log.read(view -> TableLog.read(view, tenant, table));
    String logId = first.tail().value().getLogId();
    if (first.appended() > first.applied()
        && !Objects.equals(timedOut.getIfPresent(logId), first.applied())
        && waiters.tryAcquire()) {
      try {
        if (!awaitOutcome(tenant, table, first.appended())) {
          timedOut.put(logId, first.applied());
        }
      } finally {
        waiters.release();
      }
    }
    return first.appended() > 0;
  }

  /** Returns whether the record was applied, or the applier failed, before the timeout. */
  private boolean awaitOutcome(String tenant, String table, long sequence)
      throws InterruptedException {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    try (KeyWatches.Watch watch =
        watches.watch(StreamKeys.logHead(tenant, table), StreamKeys.logError(tenant, table))) {
      while (deadline - System.nanoTime() > 0) {
        TableLog state = log.read(view -> TableLog.read(view, tenant, table));
        if (state.applied() >= sequence || log.read(view -> hasError(view, state))) {
          return true;
        }
        markDue(state);
        watch.await(deadline - System.nanoTime());
      }
    }
    return false;
  }

  private void markDue(TableLog state) {
    if (isDue(state)) {
      return;
    }
    try {
      ConditionalWrite.of(state.tenant())
          .requireUnchanged(
              state.headKey(),
              state.head().changedAt(),
              () -> new WeirException(ErrorCode.COMMIT_CONFLICT, "the log has been trimmed"))
          .put(state.headKey(), state.head().value().toBuilder().setAppliedMillis(DUE).build())
          .commit(log);
    } catch (WeirException expected) {
      // A concurrent change wakes the caller, and a full disk must not fail a read.
    }
  }

  /** Returns whether the table's backlog fails, or has outlasted a wait. */
  public boolean isStalled(String tenant, String table) {
    return log.read(
        view -> {
          TableLog state = TableLog.read(view, tenant, table);
          if (state.appended() <= state.applied()) {
            return false;
          }
          long lagMillis =
              clock.millis() - state.record(view, state.applied() + 1).getAppendedMillis();
          return hasError(view, state) || (isDue(state) && lagMillis >= WAIT_MAX.toMillis());
        });
  }

  private static boolean isDue(TableLog state) {
    return state.head().value().getAppliedMillis() == DUE;
  }

  private static boolean hasError(StateView view, TableLog state) {
    return view.find(StreamKeys.logError(state.tenant(), state.uuid())) != null;
  }
}
