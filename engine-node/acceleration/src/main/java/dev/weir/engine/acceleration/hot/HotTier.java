package dev.weir.engine.acceleration.hot;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.acceleration.BuildQueue;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.IdleGate;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.execution.hot.HotWrite;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hot tier: a cache of frequently read columns in DuckDB database files on local disk, which
 * survive a restart. A statement uses the hot tier for a table only if all columns it may read are
 * there; otherwise it reads the data files.
 *
 * <p>After a commit, the first statement applies the changes to the file itself if that is cheap
 * relative to its own scans. {@link HotTierScheduler} runs all other writes. Thread-safe.
 */
public final class HotTier implements HotTables, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HotTier.class);

  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(60);

  /** How long a statement's refresh waits for new data files. */
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

  /** Limits the estimated cost of a statement's refresh, for which other statements wait. */
  private static final Duration REFRESH_BUDGET_MAX = Duration.ofSeconds(2);

  /** How long after startup statements wait for the files of the previous process. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofSeconds(5);

  private final BuildQueue queue = new BuildQueue("hot-tier");
  private final HotTierIndex index;
  private final CountDownLatch restored = new CountDownLatch(1);
  private final long restoreDeadlineNanos = System.nanoTime() + RESTORE_TIMEOUT.toNanos();
  private final HotTierFiles files;
  private final HotTierWriter writer;
  private final HotTierScheduler scheduler;
  private final IdleGate gate;
  private final HotTierMetrics metrics;
  private final PeriodicTask sweeper;
  private volatile boolean enabled;

  private HotTier(
      Path folder,
      String build,
      EngineConfig.Caches sizes,
      HotDatabaseBuilder builder,
      FilePlanner planner,
      ObjectStore store,
      HotTierMetrics metrics) {
    this.files = new HotTierFiles(folder, build, sizes, store, this::deleteLater);
    this.index = files.index();
    this.writer = new HotTierWriter(builder, planner, index, files, metrics);
    this.gate = builder.idleGate();
    this.scheduler = new HotTierScheduler(index, writer, gate, queue);
    this.metrics = metrics;
    this.sweeper =
        PeriodicTask.every("hot-tier-sweep", SWEEP_INTERVAL, files::sweep).on(queue.thread());
    this.enabled = sizes.hotBytesMax() > 0;
  }

  /**
   * Opens the hot tier. The files of an earlier process are attached in the background.
   *
   * @param folder a directory that DuckDB may read and write
   * @param build identifies the engine's code and its version of DuckDB
   * @param sizes the size limits; a limit of 0 disables the hot tier
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static HotTier open(
      Path folder,
      String build,
      EngineConfig.Caches sizes,
      HotDatabaseBuilder builder,
      FilePlanner planner,
      ObjectStore store,
      HotTierMetrics metrics) {
    HotTier tier = new HotTier(folder, build, sizes, builder, planner, store, metrics);
    metrics.watch(tier::bytes, tier::tables);
    tier.queue.thread().execute(() -> tier.files.restore(builder));
    tier.queue.thread().execute(tier.restored::countDown);
    tier.queue.thread().execute(tier.files::removePurged);
    tier.sweeper.start();
    return tier;
  }

  /** Returns the total size of the hot tier's files. */
  public long bytes() {
    return files.bytes();
  }

  /** Returns the number of tables in the hot tier, counting each snapshot separately. */
  public int tables() {
    return index.list().size();
  }

  @Override
  public @Nullable Lease lease(
      ResolvedTable table, PlannedTable planned, Set<Integer> columns, long statementRows) {
    if (!enabled || table.snapshot() == null || !awaitRestore()) {
      return null;
    }
    gate.recordActivity();
    HotTierEntry entry = index.acquire(table, columns);
    if (entry == null) {
      catchUp(table, columns, statementRows);
      entry = index.acquire(table, columns);
    }
    if (entry != null) {
      metrics.hit();
      return new EntryLease(
          entry, new HotScan(entry.database().relation(), entry.contents().columnsOf(table)));
    }
    metrics.missed();
    if (!columns.isEmpty()) {
      scheduler.recordMiss(table, planned, columns, statementRows);
    }
    return null;
  }

  private boolean awaitRestore() {
    try {
      return restored.await(restoreDeadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Tries to make the table's file serve a read. A failure leaves the statement to the data files.
   */
  private void catchUp(ResolvedTable table, Set<Integer> columns, long statementRows) {
    double budget =
        Math.min(
            statementRows * HotTierCosts.ROW_REFRESH_BUDGET, (double) REFRESH_BUDGET_MAX.toNanos());
    try {
      if (budget >= HotTierCosts.TABLE_REFRESH
          && writer.refresh(table, columns, budget, new HotWrite(FETCH_TIMEOUT))) {
        scheduler.reset(table, columns);
      }
    } catch (InterruptedException | CancellationException e) {
      // The file is unchanged, and the next statement refreshes it.
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      if (e instanceof WeirException failure && failure.code() == ErrorCode.CANCELLED) {
        Thread.currentThread().interrupt();
        return;
      }
      LOG.warn("cannot refresh the hot tier: table=" + table.name(), e);
      HotTierEntry entry = index.findPrevious(table);
      if (entry != null) {
        entry.markUnreachable(table);
      }
    }
  }

  /** One statement's lease on a file, which is neither changed nor deleted until it is closed. */
  private final class EntryLease implements Lease {
    private final HotTierEntry entry;
    private final HotScan scan;
    private final AtomicBoolean closed = new AtomicBoolean();

    EntryLease(HotTierEntry entry, HotScan scan) {
      this.entry = entry;
      this.scan = scan;
    }

    @Override
    public HotScan scan() {
      return scan;
    }

    @Override
    public void invalidate() {
      if (index.list().contains(entry)) {
        LOG.warn("removing an unusable file from the hot tier: file=" + entry.database().file());
        index.retire(entry);
      }
    }

    @Override
    public void close() {
      // A second release would let a refresh change the file under another reader.
      if (closed.compareAndSet(false, true)) {
        index.release(entry);
      }
    }
  }

  /** Deletes a file on the background thread, so that no query waits for the I/O. */
  private void deleteLater(HotTierEntry entry) {
    try {
      queue.thread().execute(() -> files.delete(entry));
    } catch (RejectedExecutionException closed) {
      LOG.debug("leaving a hot tier file to the next process: file=" + entry.database().file());
    }
  }

  /** Cancels any write in progress. The files stay on disk for the next start. */
  @Override
  public void close() {
    enabled = false;
    sweeper.close();
    scheduler.close();
    if (queue.stop()) {
      files.close();
    }
  }
}
