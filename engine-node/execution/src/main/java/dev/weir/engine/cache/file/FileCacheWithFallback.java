package dev.weir.engine.cache.file;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileStreamer;
import dev.weir.engine.planner.FileRead;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk cache for the data files of a remote store, with a small in-memory fallback. After a disk
 * write fails, cache misses go to the fallback for a minute. Thread-safe.
 */
public final class FileCacheWithFallback implements DataFileLocator, FileStreamer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileCacheWithFallback.class);
  private static final Duration DISK_RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * The in-memory fallback cache may use 1/8 of the query memory limit. This memory is not counted
   * against that limit.
   */
  private static final int MEMORY_DIVISOR = 8;

  private final FileCache disk;
  private final FileCacheMetrics metrics;
  private final Path fallbackDirectory;
  private final Supplier<FileCache> opener;
  private volatile @Nullable FileCache fallback;
  private volatile Instant diskRetryAt = Instant.MIN;

  private FileCacheWithFallback(
      FileCache disk,
      FileCacheMetrics metrics,
      Path fallbackDirectory,
      Supplier<FileCache> opener) {
    this.disk = disk;
    this.metrics = metrics;
    this.fallbackDirectory = fallbackDirectory;
    this.opener = opener;
  }

  /**
   * Opens the cache, reusing data that an earlier process left on disk.
   *
   * @param peers reads from the caches of other nodes
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static FileCacheWithFallback open(
      RangeSource store, EngineConfig config, PeerCaches peers, FileCacheMetrics metrics) {
    FileCache disk = FileCache.open(store, config.cacheFolder(), config.caches(), peers, metrics);
    metrics.watch(disk::bytes);
    EngineConfig.Caches small =
        config.caches().withFileBytesMax(config.sqlEngine().memoryBytesMax() / MEMORY_DIVISOR);
    Path folder = config.fallbackFolder();
    return new FileCacheWithFallback(
        disk, metrics, folder, () -> FileCache.open(store, folder, small, peers, metrics));
  }

  /** Returns the usage of the node's caches, given that of its hot tier. */
  public CacheUsage usage(long hotBytes, int hotTables) {
    return new CacheUsage(
        disk.bytes(), capacityBytes(), metrics.hits(), metrics.misses(), hotBytes, hotTables);
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer) {
    FileCache open = fallback;
    if (open != null && Instant.now().isBefore(diskRetryAt)) {
      Lease cached = disk.leaseIfCached(reads, deadline);
      return cached == null ? open.lease(reads, deadline, peer) : cached;
    }
    Lease lease;
    try {
      lease = disk.lease(reads, deadline, peer);
    } catch (WeirException e) {
      if (!CacheDirectory.isUnwritable(e)) {
        throw e;
      }
      return openFallback(e).lease(reads, deadline, peer);
    }
    if (open != null) {
      boolean ignored = open.evict(Long.MAX_VALUE);
    }
    return lease;
  }

  @Override
  public long capacityBytes() {
    return writable().capacityBytes();
  }

  @Override
  public <K> Set<K> selectStreamed(Map<K, List<FileRead>> tables, Instant deadline) {
    return writable().selectStreamed(tables, deadline);
  }

  @Override
  public Window leaseWithWindow(
      Collection<FileRead> pinned, Instant deadline, @Nullable Neighbour peer) {
    try {
      return writable().leaseWithWindow(pinned, deadline, peer);
    } catch (WeirException e) {
      if (!CacheDirectory.isUnwritable(e)) {
        throw e;
      }
      return openFallback(e).leaseWithWindow(pinned, deadline, peer);
    }
  }

  /** Returns the cache that new data is written to. */
  private FileCache writable() {
    FileCache open = fallback;
    return open != null && Instant.now().isBefore(diskRetryAt) ? open : disk;
  }

  private synchronized FileCache openFallback(WeirException reason) {
    FileCache open = fallback;
    if (open == null) {
      try {
        ScratchDirectory.open(fallbackDirectory);
        open = opener.get();
      } catch (WeirException none) {
        throw reason;
      }
      fallback = open;
    }
    diskRetryAt = Instant.now().plus(DISK_RETRY_DELAY);
    LOG.error("cannot write to the data file cache on disk; caching in memory temporarily", reason);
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
  public byte @Nullable [] read(FileRange desired) {
    return disk.read(desired);
  }

  @Override
  public String pathOf(String location) {
    FileCache open = fallback;
    return open != null && open.hasAnyOf(location) ? open.pathOf(location) : disk.pathOf(location);
  }

  @Override
  public boolean startsWithFile(String paths, String location) {
    FileCache open = fallback;
    return disk.startsWithFile(paths, location)
        || (open != null && open.startsWithFile(paths, location));
  }

  @Override
  public synchronized void close() {
    disk.close();
    if (fallback != null) {
      fallback.close();
      ScratchDirectory.open(fallbackDirectory);
    }
  }
}
