package dev.weir.engine.cache.file;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.ColumnRange;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileStreamer;
import dev.weir.engine.planner.FileRead;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A local disk cache for the data files of a remote store. It caches whole columns at their
 * original file offsets, up to a size limit that shrinks while the disk is nearly full. Concurrent
 * requests for a column share one fetch. Data files are immutable, so entries are never stale.
 * Thread-safe.
 */
final class FileCache implements DataFileLocator, FileStreamer, AutoCloseable {
  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(10);

  private final CacheDirectory folder;
  private final SharedDisk disk;

  /** The configured size limit, which applies while the disk has enough free space. */
  private final long bytesMax;

  private final FileCacheMetrics metrics;
  private final ExecutorService threads;
  private final HedgedRequests requests;
  private final FileLayoutCache maps;
  private final CacheSpace space;
  private final PeriodicTask maintenance =
      PeriodicTask.every("file-cache-index", MAINTENANCE_INTERVAL, this::maintain);

  private FileCache(
      RangeSource store,
      CacheDirectory folder,
      SharedDisk disk,
      EngineConfig.Caches sizes,
      ExecutorService threads,
      PeerCaches peers,
      FileCacheMetrics metrics) {
    this.folder = folder;
    this.disk = disk;
    this.bytesMax = sizes.fileBytesMax();
    this.threads = threads;
    this.metrics = metrics;
    this.requests = new HedgedRequests(metrics);
    this.maps =
        new FileLayoutCache(
            store,
            requests,
            folder.supportsHolePunching(),
            sizes.metadataBytesMax(),
            threads,
            metrics);
    this.space =
        new CacheSpace(
            bytesMax, folder, threads, new PeerCacheReader(peers, requests, metrics), metrics);
  }

  /**
   * Opens the cache, reusing data that an earlier process left on disk.
   *
   * @param folder a directory used only by this cache
   * @param peers reads from the caches of other nodes
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static FileCache open(
      RangeSource store,
      Path folder,
      EngineConfig.Caches sizes,
      PeerCaches peers,
      FileCacheMetrics metrics) {
    CacheDirectory opened = CacheDirectory.open(folder.toAbsolutePath());
    SharedDisk disk = SharedDisk.of(folder, sizes.diskFreeShare());
    return open(store, opened, disk, sizes, peers, metrics);
  }

  /** Opens the cache on the given directory and disk. */
  static FileCache open(
      RangeSource store,
      CacheDirectory folder,
      SharedDisk disk,
      EngineConfig.Caches sizes,
      PeerCaches peers,
      FileCacheMetrics metrics) {
    ThreadPoolExecutor fetches =
        new ThreadPoolExecutor(
            sizes.fileFetchesMax(),
            sizes.fileFetchesMax(),
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("file-fetch-", 0).factory());
    // A thread inherits the CPU priority of its creator, which a query may have had lowered.
    fetches.prestartAllCoreThreads();
    FileCache cache = new FileCache(store, folder, disk, sizes, fetches, peers, metrics);
    cache.folder.restore(
        (part, checksums) ->
            !ForeignLocations.isUnversioned(part.copy().location())
                && cache.space.restore(part, checksums));
    cache.fitDisk();
    cache.maintenance.start();
    return cache;
  }

  private void maintain() {
    fitDisk();
    save();
  }

  /** Adjusts the size limit to the free disk space and evicts any excess. */
  void fitDisk() {
    space.limit(bytes -> disk.limit(bytes, bytesMax));
  }

  /** Saves the index, so that the cache survives a crash. */
  synchronized void save() {
    List<CacheIndex.Entry> cached = space.entriesToSave();
    if (!cached.isEmpty()) {
      folder.save(cached);
    }
  }

  /** Returns the number of bytes cached or being fetched. */
  public long bytes() {
    return space.bytes();
  }

  /** See {@link CacheSpace#evict}. */
  boolean evict(long bytes) {
    return space.evict(bytes);
  }

  /** Returns whether any part of the data file is cached or being fetched. */
  boolean hasAnyOf(String location) {
    return space.hasAnyOf(LocalCopy.of(location));
  }

  @Override
  public String pathOf(String location) {
    return folder.file(LocalCopy.of(location)).toString();
  }

  @Override
  public boolean startsWithFile(String paths, String location) {
    return paths.startsWith(folder.pathPrefix(location));
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer) {
    try {
      return acquire(maps.find(reads, space::has, deadline), false, deadline, peer);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  @Override
  public long capacityBytes() {
    return space.bytesMax();
  }

  @Override
  public <K> Set<K> selectStreamed(Map<K, List<FileRead>> tables, Instant deadline) {
    return StreamSelection.of(
        tables,
        capacityBytes(),
        reads -> {
          try {
            return bytesOf(maps.find(reads, space::has, deadline));
          } catch (InterruptedException e) {
            throw interrupted(e);
          }
        });
  }

  @Override
  public Window leaseWithWindow(
      Collection<FileRead> pinned, Instant deadline, @Nullable Neighbour peer) {
    try {
      CacheLease lease = acquire(maps.find(pinned, space::has, deadline), true, deadline, peer);
      return new StatementWindow(
          new StatementWindow.Facilities(maps, folder, threads, this::evict, metrics),
          Objects.requireNonNull(lease.window()),
          lease,
          deadline);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Returns a lease that protects the requested columns from eviction, or null if any of them would
   * need a new fetch from the object store.
   */
  @Nullable Lease leaseIfCached(Collection<FileRead> reads, Instant deadline) {
    try {
      List<MappedFile> desired = maps.find(reads, space::has, deadline);
      return desired.stream().map(MappedFile::parts).allMatch(space::has)
          ? acquire(desired, false, deadline, null)
          : null;
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  static WeirException interrupted(InterruptedException e) {
    return WeirException.interrupted(
        "the query was interrupted while its data files were being fetched", e);
  }

  private CacheLease acquire(
      List<MappedFile> desired, boolean streams, Instant deadline, @Nullable Neighbour peer)
      throws InterruptedException {
    requireFitting(desired);
    CacheSpace.Hold hold = space.reserve(desired, streams, deadline, peer);
    boolean done = false;
    try {
      for (FileFetch fetch : hold.pendingFetches()) {
        FetchDeadline.await(fetch.completion(), deadline);
      }
      done = true;
      return new CacheLease(space, folder, desired, hold);
    } finally {
      if (!done) {
        space.release(hold);
      }
    }
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    try {
      List<FilePart> parts =
          maps.find(reads, space::has, deadline).stream()
              .flatMap(file -> file.parts().stream())
              .toList();
      if (!space.fitsWithoutEviction(parts)) {
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    lease(reads, deadline).close();
    return true;
  }

  /**
   * Reads a range of a data file for another node.
   *
   * @return null unless the range is fully cached and its checksums match
   */
  public byte @Nullable [] read(FileRange desired) {
    LocalCopy copy = new LocalCopy(desired.getLocation(), desired.getRowGroup());
    Set<Integer> columns =
        desired.getColumnsList().stream().map(ColumnRange::getColumn).collect(Collectors.toSet());
    List<CacheIndex.Entry> entries = space.pinIfCached(copy, columns);
    if (entries == null) {
      return null;
    }
    try {
      return VerifiedRangeReader.read(folder, desired, entries);
    } finally {
      space.unpin(entries);
    }
  }

  private static long bytesOf(List<MappedFile> files) {
    return files.stream().flatMap(file -> file.parts().stream()).mapToLong(FilePart::bytes).sum();
  }

  private void requireFitting(List<MappedFile> desired) {
    long total = bytesOf(desired);
    if (total > capacityBytes()) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "the statement reads "
              + total
              + " bytes of "
              + desired.size()
              + " data files, but the node's data file cache holds only "
              + space.describeLimit(),
          "Read fewer columns, filter on the primary key or another column, or give the"
              + " cluster a larger cache.");
    }
  }

  /** Stops all fetches. Cached data stays on disk for the next start. */
  @Override
  public void close() {
    maintenance.stopThen(() -> {}).join();
    Set<FileFetch> open = space.openFetches();
    open.forEach(fetch -> fetch.stop(FetchDeadline.shuttingDown()));
    threads.shutdownNow();
    requests.close();
    // Fetches that were still queued would otherwise never complete.
    open.forEach(fetch -> fetch.completion().completeExceptionally(FetchDeadline.shuttingDown()));
    save();
  }
}
