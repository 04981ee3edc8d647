package dev.weir.engine.acceleration.hot;

import dev.weir.engine.acceleration.BuildQueue;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.IdleGate;
import dev.weir.engine.execution.hot.HotSnapshot;
import dev.weir.engine.execution.hot.HotWrite;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.DataFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the hot tier's background writes, one at a time. A write that misses have paid for
 * starts at once. Columns that were scanned only a few times wait until the engine is idle, and
 * their write is cancelled when a statement arrives. Thread-safe.
 */
final class HotTierScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(HotTierScheduler.class);

  /** Maximum number of tables whose misses are tracked. */
  private static final int TRACKED_MAX = 1_000;

  /** Maximum number of tables that wait for idle time. */
  private static final int WAITING_MAX = 64;

  /**
   * Smaller statements cause no idle work. The small tables of a larger statement do, because
   * DuckDB orders joins better with native statistics.
   */
  private static final long IDLE_STATEMENT_ROWS_MIN = 250_000;

  private static final Duration QUIET_MIN = Duration.ofSeconds(3);

  /** Each cancellation doubles the required idle time, so that short pauses waste little work. */
  private static final int QUIET_DOUBLINGS_MAX = 3;

  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(500);

  /** An idle write evicts only files that were not read for this long. */
  private static final Duration IDLE_EVICTION_AGE = Duration.ofHours(1);

  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);

  private enum Kind {
    REFRESH,
    FILL,
    IDLE
  }

  private record Job(Kind kind, ResolvedTable table, Set<Integer> columns) {
    String uuid() {
      return table.metadata().uuid();
    }
  }

  private final HotTierIndex index;
  private final HotTierWriter writer;
  private final IdleGate gate;
  private final BuildQueue queue;

  /** By table UUID, so that misses accumulate across commits; the least recently used is first. */
  private final LinkedHashMap<String, HotTierCandidate> candidates =
      new LinkedHashMap<>(16, 0.75f, true);

  private final LinkedHashMap<String, Job> idleJobs = new LinkedHashMap<>();
  private boolean polling;
  private boolean closed;
  private @Nullable HotWrite running;

  /** Confined to the queue's thread. */
  private int quietDoublings;

  HotTierScheduler(HotTierIndex index, HotTierWriter writer, IdleGate gate, BuildQueue queue) {
    this.index = index;
    this.writer = writer;
    this.gate = gate;
    this.queue = queue;
  }

  /** Records that columns were read from data files, and schedules a write if one is due. */
  synchronized void recordMiss(
      ResolvedTable table, PlannedTable planned, Set<Integer> columns, long statementRows) {
    if (closed) {
      return;
    }
    long now = System.nanoTime();
    String uuid = table.metadata().uuid();
    Map<Integer, HotTierCosts.Column> costs = HotTierCosts.of(table, planned);
    HotTierCandidate candidate =
        candidates.computeIfAbsent(uuid, unseen -> new HotTierCandidate(now));
    if (candidates.size() > TRACKED_MAX) {
      candidates.pollFirstEntry();
    }
    long rowsRead = planned.files().stream().mapToLong(DataFile::recordCount).sum();
    candidate.recordMiss(columns, rowsRead, rowsWithDeletes(planned), costs, now);
    if (statementRows >= IDLE_STATEMENT_ROWS_MIN && HotSnapshot.isCurrent(table)) {
      candidate.recordScan(columns, rowsRead / (double) Math.max(1, planned.rowsTotal()));
      Set<Integer> frequent = candidate.frequent();
      // The statement's other columns may be in the file already, and then have no recent scans.
      if (columns.stream().anyMatch(frequent::contains)
          && isCompletedBy(frequent, table, columns)) {
        enqueueIdle(new Job(Kind.IDLE, table, frequent));
      }
    }
    if (!queue.contains(uuid)) {
      Job job = findPaidJob(candidate, table, planned, columns, costs);
      if (job != null) {
        queue.submit(uuid, () -> run(job, newWrite()));
      }
    }
  }

  private boolean isCompletedBy(Set<Integer> added, ResolvedTable table, Set<Integer> columns) {
    HotTierEntry previous = index.findPrevious(table);
    Set<Integer> stored = previous == null ? Set.of() : previous.contents().columnsOf(table);
    return columns.stream().allMatch(id -> added.contains(id) || stored.contains(id));
  }

  private static long rowsWithDeletes(PlannedTable planned) {
    return planned.files().stream()
        .filter(file -> !planned.deletesOf(file).isEmpty())
        .mapToLong(DataFile::recordCount)
        .sum();
  }

  private @Nullable Job findPaidJob(
      HotTierCandidate candidate,
      ResolvedTable table,
      PlannedTable planned,
      Set<Integer> columns,
      Map<Integer, HotTierCosts.Column> costs) {
    HotTierEntry previous = index.findPrevious(table);
    Set<Integer> desired =
        new HashSet<>(previous == null ? Set.of() : previous.contents().columnsOf(table));
    long rows = planned.rowsTotal();
    if (previous != null && !candidate.needsFullWrite() && previous.mayReach(table, columns)) {
      desired.addAll(columns);
      long added = Math.max(0, rows - previous.contents().rows());
      double deletes = rowsWithDeletes(planned) * HotTierCosts.ROW_VISITED;
      return candidate.isDue(desired, added, costs, deletes)
          ? new Job(Kind.REFRESH, table, desired)
          : null;
    }
    desired.addAll(candidate.nearlyDue(rows, costs));
    return desired.containsAll(columns)
            && candidate.isDue(desired, rows, costs, rows * HotTierCosts.ROW_KEY_FILL)
        ? new Job(Kind.FILL, table, desired)
        : null;
  }

  /** Forgets the misses of columns that have been written, or that could not be. */
  synchronized void reset(ResolvedTable table, Set<Integer> columns) {
    String uuid = table.metadata().uuid();
    HotTierCandidate candidate = candidates.get(uuid);
    if (candidate != null) {
      candidate.reset(columns);
    }
    idleJobs.computeIfPresent(uuid, (key, job) -> columns.containsAll(job.columns()) ? null : job);
  }

  private void enqueueIdle(Job job) {
    idleJobs.put(job.uuid(), job);
    if (idleJobs.size() > WAITING_MAX) {
      idleJobs.pollFirstEntry();
    }
    if (!polling) {
      pollAfter(IDLE_POLL_INTERVAL);
    }
  }

  /** Polls only while jobs wait, so that an idle server has nothing to run. */
  private synchronized void pollAfter(Duration delay) {
    polling = !closed && !idleJobs.isEmpty();
    if (polling) {
      var unused = queue.thread().schedule(this::runIdle, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void runIdle() {
    HotWrite write = newWrite();
    Duration delay = IDLE_POLL_INTERVAL;
    try (IdleGate.Permit permit =
        gate.tryEnter(QUIET_MIN.multipliedBy(1L << quietDoublings), write::cancel)) {
      Job job = permit == null ? null : nextIdleJob();
      if (job != null) {
        quietDoublings = run(job, write) ? 0 : Math.min(quietDoublings + 1, QUIET_DOUBLINGS_MAX);
        delay = Duration.ZERO;
      }
    } finally {
      pollAfter(delay);
    }
  }

  /** Rotates the queue, so that a table that is too large for the pauses blocks no other. */
  private synchronized @Nullable Job nextIdleJob() {
    Map.Entry<String, Job> first = idleJobs.firstEntry();
    return first == null ? null : idleJobs.putLast(first.getKey(), first.getValue());
  }

  /** Runs a job, and returns false if it was cancelled. */
  private boolean run(Job job, HotWrite write) {
    try {
      if (!writer.refresh(job.table(), job.columns(), Double.MAX_VALUE, write)) {
        if (job.kind() == Kind.REFRESH) {
          requireFullWrite(job);
          return true;
        }
        long usedBefore =
            job.kind() == Kind.IDLE
                ? System.currentTimeMillis() - IDLE_EVICTION_AGE.toMillis()
                : Long.MAX_VALUE;
        writer.fill(job.table(), job.columns(), usedBefore, write);
      }
    } catch (CancellationException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (IOException | RuntimeException e) {
      // Queries read the data files, and the reset below delays the next attempt.
      LOG.warn("cannot load columns into the hot tier: table=" + job.table().name(), e);
    }
    finish(job);
    return true;
  }

  /** After an idle write that did not fit, the misses still count toward one that may evict. */
  private synchronized void finish(Job job) {
    HotTierEntry entry = index.findPrevious(job.table());
    if (job.kind() != Kind.IDLE || (entry != null && entry.serves(job.table(), job.columns()))) {
      reset(job.table(), job.columns());
    } else {
      idleJobs.remove(job.uuid());
      HotTierCandidate candidate = candidates.get(job.uuid());
      if (candidate != null) {
        candidate.resetScans();
      }
    }
  }

  private synchronized void requireFullWrite(Job job) {
    HotTierCandidate candidate = candidates.get(job.uuid());
    if (candidate != null) {
      candidate.requireFullWrite();
    }
  }

  private synchronized HotWrite newWrite() {
    running = new HotWrite(FETCH_TIMEOUT);
    if (closed) {
      running.cancel();
    }
    return running;
  }

  /** Cancels the write in progress and schedules no more. */
  synchronized void close() {
    closed = true;
    if (running != null) {
      running.cancel();
    }
  }
}
