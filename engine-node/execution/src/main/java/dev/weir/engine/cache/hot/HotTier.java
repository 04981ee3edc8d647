package dev.weir.engine.cache.hot;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.HotDatabaseBuilder;
import dev.weir.engine.execution.duckdb.HotTables;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Snapshot;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hot tier: a cache of frequently read columns in DuckDB database files on local disk. Its size
 * limit shrinks while the disk is nearly full. A statement uses the hot tier for a table only if
 * all columns it may read are there; otherwise it reads the data files.
 *
 * <p>Database files are written in the background, one at a time, when {@link HotTierCandidate}
 * finds it worthwhile. If a snapshot changed few rows, its database file is a copy of another
 * snapshot's file with these changes applied. Thread-safe.
 */
public final class HotTier implements HotTables, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HotTier.class);

  /**
   * Maximum size of each bookkeeping map: the tables that are candidates for caching, and the
   * current snapshot of each table.
   */
  private static final int TRACKED_MAX = 1_000;

  /** Maximum number of tables waiting to be written to the hot tier. */
  private static final int WAITING_MAX = 64;

  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(60);

  /**
   * How long the cached columns of a snapshot that is no longer current are retained after their
   * last read.
   */
  private static final long SUPERSEDED_RETENTION_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long CLOSE_TIMEOUT_SECONDS = 30;

  private final HotTierWriter writer;
  private final SharedDisk disk;
  private final long bytesMax;
  private final HotTierMetrics metrics;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("hot-tier").factory());
  private final PeriodicTask sweeper =
      PeriodicTask.every("hot-tier-sweep", SWEEP_INTERVAL, this::sweep).on(thread);
  private final HotTierIndex index = new HotTierIndex();

  /** By table UUID, so that the cost of cache misses accumulates across commits. */
  private final Map<String, HotTierCandidate> candidates = new LruMap<>();

  /** The current snapshot ID of each table as of its last read, by table UUID. */
  private final Map<String, Long> current = new LruMap<>();

  /** UUIDs of the tables that are waiting to be written to the hot tier or are being written. */
  private final Set<String> waiting = new HashSet<>();

  private boolean closed;

  private HotTier(HotTierWriter writer, SharedDisk disk, long bytesMax, HotTierMetrics metrics) {
    this.writer = writer;
    this.disk = disk;
    this.bytesMax = bytesMax;
    this.metrics = metrics;
  }

  /** A bounded map that evicts its least recently used entry. */
  private static final class LruMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    LruMap() {
      super(16, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
      return size() > TRACKED_MAX;
    }
  }

  /**
   * Opens an empty hot tier, deleting any files that an earlier process left in the directory.
   *
   * @param folder a directory that DuckDB may read and write
   * @param sizes the size limits; a limit of 0 disables the hot tier
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static HotTier open(
      Path folder,
      EngineConfig.Caches sizes,
      HotDatabaseBuilder filler,
      FilePlanner planner,
      HotTierMetrics metrics) {
    ScratchDirectory.open(folder);
    HotTierWriter writer = new HotTierWriter(folder.toAbsolutePath(), filler, planner);
    SharedDisk disk = SharedDisk.of(folder, sizes.diskFreeShare());
    HotTier tier = new HotTier(writer, disk, sizes.hotBytesMax(), metrics);
    metrics.watch(tier::bytes, tier::tables);
    tier.sweeper.start();
    return tier;
  }

  /** Returns the total size of the hot tier's files. */
  public synchronized long bytes() {
    return index.bytes();
  }

  /** Returns the number of tables in the hot tier, counting each snapshot separately. */
  public synchronized int tables() {
    return index.size();
  }

  @Override
  public synchronized @Nullable Lease lease(
      ResolvedTable table, PlannedTable planned, Set<Integer> columns) {
    Snapshot latest = table.metadata().currentSnapshot();
    if (closed || latest == null || bytesMax <= 0) {
      return null;
    }
    current.put(table.metadata().uuid(), latest.snapshotId());
    long now = System.nanoTime();
    HotTierEntry entry = index.find(HotTierEntry.Key.of(table));
    if (entry != null && entry.has(table, columns)) {
      entry.acquire(now);
      metrics.hit();
      return new EntryLease(entry, entry.scan(table));
    }
    metrics.missed();
    if (!columns.isEmpty()) {
      recordMiss(table, entry, planned, columns, now);
    }
    return null;
  }

  /**
   * One statement's lease on the cached columns of a table snapshot. Their database file stays open
   * until the lease is closed.
   */
  private final class EntryLease implements Lease {
    private final HotTierEntry entry;
    private final HotScan scan;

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
      LOG.warn("removing an unusable file from the hot tier: file=" + entry.database().file());
      synchronized (HotTier.this) {
        closeLater(index.retire(entry));
      }
    }

    @Override
    public void close() {
      release(entry);
    }
  }

  private synchronized void release(HotTierEntry entry) {
    closeLater(index.release(entry));
  }

  /**
   * Records the extra cost of reading these columns from data files, and schedules writing them to
   * the hot tier once the accumulated cost justifies it.
   */
  private void recordMiss(
      ResolvedTable table,
      @Nullable HotTierEntry entry,
      PlannedTable planned,
      Set<Integer> columns,
      long now) {
    HotTierEntry.Key key = HotTierEntry.Key.of(table);
    Map<Integer, HotTierCosts.Column> costs = HotTierCosts.of(table, planned);
    HotTierCandidate candidate =
        candidates.computeIfAbsent(key.table(), unseen -> new HotTierCandidate(now));
    long rowsRead = planned.files().stream().mapToLong(DataFile::recordCount).sum();
    long checked =
        planned.files().stream()
            .filter(file -> !planned.deletesOf(file).isEmpty())
            .mapToLong(DataFile::recordCount)
            .sum();
    candidate.recordMiss(columns, rowsRead, checked, costs, now);
    if (waiting.contains(key.table()) || waiting.size() >= WAITING_MAX) {
      return;
    }
    HotTierEntry previous =
        entry == null && !candidate.needsFullWrite()
            ? index.findOtherSnapshot(key, table, columns)
            : null;
    if (previous != null) {
      long added = Math.max(0, planned.rowsTotal() - previous.rows());
      double copied = previous.bytes() * HotTierCosts.BYTE_COPIED;
      if (candidate.isDue(previous.columns(), added, costs, copied)) {
        previous.acquire(now);
        scheduleWrite(table, previous.columns(), previous);
      }
      return;
    }
    Set<Integer> desired = candidate.nearlyDue(planned.rowsTotal(), costs);
    if (entry != null) {
      desired.addAll(entry.columns());
    }
    desired.retainAll(costs.keySet());
    double keys = planned.rowsTotal() * HotTierCosts.ROW_KEY_FILL;
    if (desired.containsAll(columns)
        && candidate.isDue(desired, planned.rowsTotal(), costs, keys)) {
      scheduleWrite(table, desired, null);
    }
  }

  /**
   * Schedules writing the columns to the hot tier in the background.
   *
   * @param previous the entry of another snapshot to refresh, or null; it is released after the
   *     write
   */
  private void scheduleWrite(
      ResolvedTable table, Set<Integer> columns, @Nullable HotTierEntry previous) {
    waiting.add(table.metadata().uuid());
    thread.execute(
        () -> {
          try {
            writeNow(table, columns, previous);
          } catch (HotDatabaseBuilder.RestoredRowsException e) {
            requireFullWrite(table);
          } catch (IOException | RuntimeException e) {
            // Queries are not affected: they read the data files. Reset the table's accumulated
            // cache miss cost so that the write is not retried immediately.
            LOG.warn("cannot load columns into the hot tier: table=" + table.name(), e);
            resetCandidate(table);
          } finally {
            if (previous != null) {
              release(previous);
            }
            dequeue(table);
          }
        });
  }

  private void writeNow(ResolvedTable table, Set<Integer> columns, @Nullable HotTierEntry previous)
      throws IOException {
    if (previous != null && !writer.isRefreshable(table, previous)) {
      requireFullWrite(table);
      return;
    }
    long startNanos = System.nanoTime();
    HotTierEntry written = writer.write(table, columns, previous, this::makeRoom);
    resetCandidate(table);
    if (written != null && makeRoom(written.bytes())) {
      double seconds = (System.nanoTime() - startNanos) / (double) TimeUnit.SECONDS.toNanos(1);
      metrics.filled(seconds, previous != null);
      LOG.info(
          ("loaded columns into the hot tier: table=%s snapshot=%d columns=%d bytes=%d"
                  + " refreshed=%b seconds=%.2f")
              .formatted(
                  table.name(),
                  written.key().snapshot(),
                  columns.size(),
                  written.bytes(),
                  previous != null,
                  seconds));
      publish(written, previous);
    } else if (written != null) {
      written.database().close();
    }
  }

  private synchronized void publish(HotTierEntry written, @Nullable HotTierEntry previous) {
    if (previous != null && previous.sequenceNumber() < written.sequenceNumber()) {
      previous.markRefreshed();
    }
    closeLater(index.add(written));
  }

  private synchronized void requireFullWrite(ResolvedTable table) {
    HotTierCandidate candidate = candidates.get(table.metadata().uuid());
    if (candidate != null) {
      candidate.requireFullWrite();
    }
  }

  private synchronized void resetCandidate(ResolvedTable table) {
    candidates.remove(table.metadata().uuid());
  }

  private synchronized void dequeue(ResolvedTable table) {
    waiting.remove(table.metadata().uuid());
  }

  private boolean makeRoom(long needed) {
    List<HotTierEntry> evicted;
    synchronized (this) {
      evicted = index.makeRoom(needed, disk.limit(index.bytes(), bytesMax));
    }
    if (evicted == null) {
      return false;
    }
    evicted.forEach(this::close);
    return true;
  }

  private void sweep() {
    List<HotTierEntry> evicted;
    synchronized (this) {
      evicted = index.retireSuperseded(current, System.nanoTime() - SUPERSEDED_RETENTION_NANOS);
    }
    evicted.forEach(this::close);
    boolean ignored = makeRoom(0); // other processes may have filled the disk
  }

  /**
   * Closes the database files of evicted entries on the background thread, so that the query's
   * thread does not wait for the I/O.
   */
  private void closeLater(List<HotTierEntry> evicted) {
    if (!evicted.isEmpty() && !closed) {
      thread.execute(() -> evicted.forEach(this::close));
    }
  }

  private void close(HotTierEntry entry) {
    try {
      entry.database().close();
    } catch (IOException e) {
      // The leftover file takes up space beyond the hot tier's size limit until the next restart.
      // Queries are not affected.
      LOG.warn("cannot close and delete a hot tier file: file=" + entry.database().file(), e);
    }
    synchronized (this) {
      index.freeSpace(entry);
    }
  }

  /** Cancels any write in progress. The files stay on disk until the next start. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    sweeper.close();
    thread.shutdownNow();
    writer.cancel();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("timed out waiting for the hot tier's background writer to stop");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
