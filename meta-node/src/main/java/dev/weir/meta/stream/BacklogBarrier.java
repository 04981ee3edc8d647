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
  private final Duration waitMax;

  public BacklogBarrier(MetaLog log, KeyWatches watches) {
    this(log, watches, WAIT_MAX);
  }

  BacklogBarrier(MetaLog log, KeyWatches watches, Duration waitMax) {
    this.log = log;
    this.watches = watches;
    this.waitMax = waitMax;
  }

  /** Returns the sequence of the table's last acknowledged record; 0 if it has no log. */
  public long appended(String tenant, String table) {
    return log.read(view -> TableLog.read(view, tenant, table)).appended();
  }

  /**
   * Makes the applier due, and waits for a record. Does not wait if the applier fails, if it has
   * made no progress since a timeout, or if too many calls are waiting.
   *
   * @return whether the record is applied
   */
  public boolean await(String tenant, String table, long sequence) {
    TableLog first = log.read(view -> TableLog.read(view, tenant, table));
    if (first.applied() >= sequence) {
      return true;
    }
    markDue(first);
    if (Objects.equals(timedOut.getIfPresent(first.tail().value().getLogId()), first.applied())
        || !waiters.tryAcquire()) {
      return false;
    }
    try {
      return awaitApplied(first, sequence);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      waiters.release();
    }
  }

  private boolean awaitApplied(TableLog first, long sequence) throws InterruptedException {
    long deadline = System.nanoTime() + waitMax.toNanos();
    try (KeyWatches.Watch watch =
        watches.watch(first.headKey(), StreamKeys.logError(first.tenant(), first.uuid()))) {
      while (deadline - System.nanoTime() > 0) {
        TableLog state = log.read(view -> TableLog.read(view, first.tenant(), first.uuid()));
        if (state.applied() >= sequence || log.read(view -> hasError(view, state))) {
          return state.applied() >= sequence;
        }
        markDue(state);
        watch.await(deadline - System.nanoTime());
      }
    }
    timedOut.put(first.tail().value().getLogId(), first.applied());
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

  private static boolean isDue(TableLog state) {
    return state.head().value().getAppliedMillis() == DUE;
  }

  static boolean hasError(StateView view, TableLog state) {
    return view.find(StreamKeys.logError(state.tenant(), state.uuid())) != null;
  }
}
