package dev.weir.engine.cache.hot;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.HotFiller;
import dev.weir.engine.execution.duckdb.HotTables;
import dev.weir.engine.execution.duckdb.ScratchFolder;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Path;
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
 * Caches frequently read columns in DuckDB database files on local disk, up to a size limit that
 * shrinks while the disk is nearly full. A statement uses the hot tier for a table only if all
 * columns it may read are there; otherwise it reads the data files. Files are written in the
 * background, one at a time, when {@link HotWish} finds it worthwhile. If a snapshot only appended
 * data files, its file is built incrementally from that of an earlier snapshot. Thread-safe.
 */
public final class HotTier implements HotTables, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HotTier.class);

  /** Maximum number of snapshots, and of tables, that are tracked. */
  private static final int KNOWN_MAX = 1_000;

  /** Maximum number of tables queued for writing. */
  private static final int WAITING_MAX = 64;

  private static final long SWEPT_EVERY_SECONDS = 60;

  /** How long the file of a superseded snapshot is retained after its last read. */
  private static final long FORMER_KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long CLOSED_WITHIN_SECONDS = 30;

  private final HotWriter writer;
  private final SharedDisk disk;
  private final long bytesMax;
  private final HotMetrics metrics;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("hot-tier").factory());
  private final HotShelf shelf = new HotShelf();
  private final Map<HotEntry.Key, HotWish> wishes = new Known<>();

  /** The current snapshot ID of each table as of its last read, by table UUID. */
  private final Map<String, Long> current = new Known<>();

  /** UUIDs of the tables that are queued or being written. */
  private final Set<String> waiting = new HashSet<>();

  private boolean closed;

  private HotTier(HotWriter writer, SharedDisk disk, long bytesMax, HotMetrics metrics) {
    this.writer = writer;
    this.disk = disk;
    this.bytesMax = bytesMax;
    this.metrics = metrics;
  }

  /** A bounded map that evicts its least recently used entry. */
  private static final class Known<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    Known() {
      super(16, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
      return size() > KNOWN_MAX;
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
      HotFiller filler,
      FilePlanner planner,
      HotMetrics metrics) {
    ScratchFolder.open(folder);
    HotWriter writer = new HotWriter(folder.toAbsolutePath(), filler, planner);
    SharedDisk disk = SharedDisk.of(folder, sizes.diskFreeShare());
    HotTier tier = new HotTier(writer, disk, sizes.hotBytesMax(), metrics);
    metrics.watch(tier::bytes, tier::tables);
    var unused =
        tier.thread.scheduleWithFixedDelay(
            tier::sweep, SWEPT_EVERY_SECONDS, SWEPT_EVERY_SECONDS, TimeUnit.SECONDS);
    return tier;
  }

  /** Returns the total size of the hot tier's files. */
  public synchronized long bytes() {
    return shelf.bytes();
  }

  /** Returns the number of tables in the hot tier, counting each snapshot separately. */
  public synchronized int tables() {
    return shelf.size();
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
    HotEntry entry = shelf.find(HotEntry.Key.of(table));
    if (entry != null && entry.has(table, columns)) {
      entry.enter(now);
      metrics.hit();
      return new Hold(entry);
    }
    metrics.missed();
    if (!columns.isEmpty()) {
      miss(table, entry, planned, columns, now);
    }
    return null;
  }

  /** One statement's lease on an entry. */
  private final class Hold implements Lease {
    private final HotEntry entry;

    Hold(HotEntry entry) {
      this.entry = entry;
    }

    @Override
    public HotScan scan() {
      return entry.scan();
    }

    @Override
    public void giveUp() {
      LOG.warn("hot.unusable file=" + entry.database().file());
      synchronized (HotTier.this) {
        closeLater(shelf.retire(entry));
      }
    }

    @Override
    public void close() {
      leave(entry);
    }
  }

  private synchronized void leave(HotEntry entry) {
    closeLater(shelf.leave(entry));
  }

  /** Records the cost of a miss, and schedules a write once the accumulated cost justifies it. */
  private void miss(
      ResolvedTable table,
      @Nullable HotEntry entry,
      PlannedTable planned,
      Set<Integer> columns,
      long now) {
    HotEntry.Key key = HotEntry.Key.of(table);
    Map<Integer, HotCosts.Column> costs = HotCosts.of(table, planned);
    HotWish wish = wishes.computeIfAbsent(key, unseen -> new HotWish(now));
    long rowsRead = planned.files().stream().mapToLong(DataFile::recordCount).sum();
    long checked =
        planned.files().stream()
            .filter(file -> !planned.deletesOf(file).isEmpty())
            .mapToLong(DataFile::recordCount)
            .sum();
    wish.missed(columns, rowsRead, checked, costs, now);
    if (waiting.contains(key.table()) || waiting.size() >= WAITING_MAX) {
      return;
    }
    HotEntry former =
        entry == null && !wish.isAlone() ? shelf.findFormer(key, table, columns) : null;
    if (former != null) {
      long added = Math.max(0, planned.rowsTotal() - former.rows());
      double copied = former.bytes() * HotCosts.BYTE_COPIED;
      if (wish.isDue(former.columns(), added, costs, copied)) {
        former.enter(now);
        write(table, former.columns(), former);
      }
      return;
    }
    Set<Integer> wanted = wish.nearlyDue(planned.rowsTotal(), costs);
    if (entry != null) {
      wanted.addAll(entry.columns());
    }
    wanted.retainAll(costs.keySet());
    if (wanted.containsAll(columns) && wish.isDue(wanted, planned.rowsTotal(), costs, 0)) {
      write(table, wanted, null);
    }
  }

  /** Schedules a background write, after which {@code former} is released. */
  private void write(ResolvedTable table, Set<Integer> columns, @Nullable HotEntry former) {
    waiting.add(table.metadata().uuid());
    thread.execute(
        () -> {
          try {
            writeNow(table, columns, former);
          } catch (IOException | RuntimeException e) {
            // Queries are not affected. Reset the accumulated cost so that the write is not retried
            // immediately.
            LOG.warn("hot.failed table=" + table.name(), e);
            forget(table);
          } finally {
            if (former != null) {
              leave(former);
            }
            done(table);
          }
        });
  }

  private void writeNow(ResolvedTable table, Set<Integer> columns, @Nullable HotEntry former)
      throws IOException {
    if (former != null && !writer.isAddedTo(table, former)) {
      standAlone(table);
      return;
    }
    long begun = System.nanoTime();
    HotEntry made = writer.write(table, columns, former, this::makeRoom);
    forget(table);
    if (made != null && makeRoom(made.bytes())) {
      double seconds = (System.nanoTime() - begun) / (double) TimeUnit.SECONDS.toNanos(1);
      metrics.filled(seconds);
      LOG.info(
          "hot.filled table=%s snapshot=%d columns=%d bytes=%d added=%b seconds=%.2f"
              .formatted(
                  table.name(),
                  made.key().snapshot(),
                  columns.size(),
                  made.bytes(),
                  former != null,
                  seconds));
      publish(made);
    } else if (made != null) {
      made.database().close();
    }
  }

  private synchronized void publish(HotEntry made) {
    closeLater(shelf.add(made));
  }

  private synchronized void standAlone(ResolvedTable table) {
    HotWish wish = wishes.get(HotEntry.Key.of(table));
    if (wish != null) {
      wish.standAlone();
    }
  }

  private synchronized void forget(ResolvedTable table) {
    wishes.remove(HotEntry.Key.of(table));
  }

  private synchronized void done(ResolvedTable table) {
    waiting.remove(table.metadata().uuid());
  }

  private boolean makeRoom(long needed) {
    List<HotEntry> gone;
    synchronized (this) {
      gone = shelf.makeRoom(needed, disk.limit(shelf.bytes(), bytesMax));
    }
    if (gone == null) {
      return false;
    }
    gone.forEach(this::close);
    return true;
  }

  private void sweep() {
    List<HotEntry> gone;
    synchronized (this) {
      gone = shelf.retireFormer(current, System.nanoTime() - FORMER_KEPT_NANOS);
    }
    gone.forEach(this::close);
    boolean ignored = makeRoom(0); // other processes may have filled the disk
  }

  /** Closes files on the background thread, to keep the I/O off the query's thread. */
  private void closeLater(List<HotEntry> gone) {
    if (!gone.isEmpty() && !closed) {
      thread.execute(() -> gone.forEach(this::close));
    }
  }

  private void close(HotEntry entry) {
    try {
      entry.database().close();
    } catch (IOException e) {
      // The hot tier exceeds its limit by this file until the next start; queries are not affected.
      LOG.warn("hot.close file=" + entry.database().file(), e);
    }
    synchronized (this) {
      shelf.forget(entry);
    }
  }

  /** Cancels any write in progress. The files stay on disk until the next start. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    thread.shutdownNow();
    writer.cancel();
    try {
      if (!thread.awaitTermination(CLOSED_WITHIN_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("hot.close timed out");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
