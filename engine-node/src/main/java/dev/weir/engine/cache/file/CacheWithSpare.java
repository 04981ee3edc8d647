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
 * A disk cache for the data files of a remote store, with a small in-memory fallback. After a disk
 * write fails, cache misses go to the fallback for a minute. Thread-safe.
 */
public final class CacheWithSpare implements FilePlaces, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CacheWithSpare.class);
  private static final Duration DISK_RESTS = Duration.ofMinutes(1);

  /** The fallback may use 1/8 of the query memory limit, in addition to that limit. */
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
   * Opens the cache, reusing data that an earlier process left on disk.
   *
   * @param neighbours reads from the caches of other nodes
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
    LOG.error("file-cache.unwritable falling back to memory temporarily", reason);
    return open;
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    return disk.load(reads, deadline);
  }

  /**
   * Reads a range of a data file for another node. Returns null unless the range is fully cached
   * and its checksums match.
   */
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
