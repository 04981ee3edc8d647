package dev.weir.engine.cache.file;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.FilePlaces;
import dev.weir.engine.execution.duckdb.ScratchFolder;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Data files of a store that is elsewhere: in a cache on a disk of this machine and, for a while
 * after that could not be written, what it lacks in a small one in memory. Thread-safe.
 */
public final class CacheWithSpare implements FilePlaces, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CacheWithSpare.class);
  private static final Duration DISK_RESTS = Duration.ofMinutes(1);

  /** Of the memory that queries may use; the spare takes it beside them. */
  private static final int MEMORY_SHARE = 8;

  private final FileCache disk;
  private final Path spareFolder;
  private final Supplier<FileCache> opener;
  private volatile @Nullable FileCache spare;
  private volatile Instant diskAgain = Instant.MIN;

  private CacheWithSpare(FileCache disk, Path spareFolder, Supplier<FileCache> opener) {
    this.disk = disk;
    this.spareFolder = spareFolder;
    this.opener = opener;
  }

  /**
   * Opens the cache with what an earlier process has left of it on the disk.
   *
   * @param neighbours other nodes with such caches
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static CacheWithSpare open(
      ObjectStore store, EngineConfig config, Neighbours neighbours, FileCacheMetrics metrics) {
    FileCache disk =
        FileCache.open(store, config.cacheFolder(), config.caches(), neighbours, metrics);
    metrics.watch(disk::bytes);
    EngineConfig.Caches small =
        config.caches().withFileBytesMax(config.sqlEngine().memoryBytesMax() / MEMORY_SHARE);
    Path folder = config.spareFolder();
    return new CacheWithSpare(
        disk, folder, () -> FileCache.open(store, folder, small, neighbours, metrics));
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour neighbour) {
    FileCache open = spare;
    if (open != null && Instant.now().isBefore(diskAgain)) {
      Lease here = disk.leaseIfHere(reads, deadline);
      return here == null ? open.lease(reads, deadline, neighbour) : here;
    }
    Lease lease;
    try {
      lease = disk.lease(reads, deadline, neighbour);
    } catch (WeirException e) {
      if (!CacheFolder.isUnwritable(e)) {
        throw e;
      }
      return openSpare(e).lease(reads, deadline, neighbour);
    }
    if (open != null) {
      boolean ignored = open.giveUp(Long.MAX_VALUE);
    }
    return lease;
  }

  private synchronized FileCache openSpare(WeirException reason) {
    FileCache open = spare;
    if (open == null) {
      try {
        ScratchFolder.open(spareFolder);
        open = opener.get();
      } catch (WeirException none) {
        throw reason;
      }
      spare = open;
    }
    diskAgain = Instant.now().plus(DISK_RESTS);
    LOG.error("file-cache.unwritable memory is used for now", reason);
    return open;
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    return disk.load(reads, deadline);
  }

  /** Some bytes of a data file, for another node; null unless all are here and as they came. */
  public byte @Nullable [] read(FileRange wanted) {
    return disk.read(wanted);
  }

  @Override
  public String pathOf(String location) {
    FileCache open = spare;
    return open != null && open.hasAnyOf(location) ? open.pathOf(location) : disk.pathOf(location);
  }

  @Override
  public boolean begins(String paths, String location) {
    FileCache open = spare;
    return disk.begins(paths, location) || (open != null && open.begins(paths, location));
  }

  @Override
  public synchronized void close() {
    disk.close();
    if (spare != null) {
      spare.close();
      ScratchFolder.open(spareFolder);
    }
  }
}
