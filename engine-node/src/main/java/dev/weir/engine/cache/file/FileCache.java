package dev.weir.engine.cache.file;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.ColumnRange;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.FilePlaces;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What queries read of the data files of a store that is elsewhere, on a disk of this machine, up
 * to a number of bytes, fewer while the disk is nearly full: whole columns of files, at the places
 * that they have there. Each is fetched once however many wait for it. Files never change, so what
 * is here is right. Thread-safe.
 */
final class FileCache implements FilePlaces, AutoCloseable {
  private static final long TENDED_EVERY_SECONDS = 10;

  private final CacheFolder folder;
  private final SharedDisk disk;

  /** On a disk with enough room. */
  private final long bytesMax;

  private final FileCacheMetrics metrics;
  private final ExecutorService threads;
  private final Hedge requests;
  private final NearCopies near;
  private final FileMaps maps;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition room = lock.newCondition();
  private final CacheIndex index;
  private final Map<CacheIndex.Entry, FileFetch> fetches = new HashMap<>();

  /** Who waits for room; the first has it first, so that a large statement comes to its turn. */
  private final Deque<Object> waiting = new ArrayDeque<>();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("file-cache-index").factory());

  /** Whether something has come since the index was saved. */
  private boolean changed;

  private FileCache(
      ObjectStore store,
      CacheFolder folder,
      SharedDisk disk,
      EngineConfig.Caches sizes,
      ExecutorService threads,
      Neighbours neighbours,
      FileCacheMetrics metrics) {
    this.folder = folder;
    this.disk = disk;
    this.bytesMax = sizes.fileBytesMax();
    this.threads = threads;
    this.metrics = metrics;
    this.requests = new Hedge(metrics);
    this.near = new NearCopies(neighbours, requests, metrics);
    this.maps =
        new FileMaps(
            store, requests, folder.hasHoles(), sizes.metadataBytesMax(), threads, metrics);
    this.index = new CacheIndex(bytesMax);
  }

  /**
   * Opens a cache with what an earlier process has left of it.
   *
   * @param folder for it alone
   * @param neighbours other nodes with such caches
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static FileCache open(
      ObjectStore store,
      Path folder,
      EngineConfig.Caches sizes,
      Neighbours neighbours,
      FileCacheMetrics metrics) {
    CacheFolder opened = CacheFolder.open(folder.toAbsolutePath());
    SharedDisk disk = SharedDisk.of(folder, sizes.diskFreeShare());
    return open(store, opened, disk, sizes, neighbours, metrics);
  }

  /** The same on a disk that is handed in. */
  static FileCache open(
      ObjectStore store,
      CacheFolder folder,
      SharedDisk disk,
      EngineConfig.Caches sizes,
      Neighbours neighbours,
      FileCacheMetrics metrics) {
    FileCache cache =
        new FileCache(
            store,
            folder,
            disk,
            sizes,
            Executors.newFixedThreadPool(
                sizes.fileFetchesMax(),
                Thread.ofPlatform().daemon().name("file-fetch-", 0).factory()),
            neighbours,
            metrics);
    cache.folder.restore(cache.index::restore);
    cache.fitDisk();
    var unused =
        cache.timer.scheduleWithFixedDelay(
            cache::tend, TENDED_EVERY_SECONDS, TENDED_EVERY_SECONDS, TimeUnit.SECONDS);
    return cache;
  }

  private void tend() {
    fitDisk();
    save();
  }

  /** Takes no more of the disk than others leave, and gives up what is too much. */
  void fitDisk() {
    long surplus;
    lock.lock();
    try {
      index.limit(disk.limit(index.bytes(), bytesMax));
      surplus = index.bytes() - index.bytesMax();
      room.signalAll();
    } finally {
      lock.unlock();
    }
    if (surplus > 0) {
      boolean ignored = giveUp(surplus);
    }
  }

  /** Remembers what is here, so that a start after a crash finds it. */
  synchronized void save() {
    List<CacheIndex.Entry> here;
    lock.lock();
    try {
      here = changed ? index.arrived() : List.of();
      changed = false;
    } finally {
      lock.unlock();
    }
    if (!here.isEmpty()) {
      folder.save(here);
    }
  }

  /** Bytes of what is here or on its way. */
  public long bytes() {
    lock.lock();
    try {
      return index.bytes();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String pathOf(String location) {
    return folder.file(Copy.of(location)).toString();
  }

  @Override
  public boolean begins(String paths, String location) {
    return paths.startsWith(folder.start(location));
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour neighbour) {
    try {
      return take(maps.find(reads, this::has, deadline), deadline, neighbour);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** The same when nothing of it has to be fetched; otherwise null. */
  @Nullable Lease leaseIfHere(Collection<FileRead> reads, Instant deadline) {
    try {
      List<MappedFile> wanted = maps.find(reads, this::has, deadline);
      return wanted.stream().map(MappedFile::parts).allMatch(this::has)
          ? take(wanted, deadline, null)
          : null;
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static WeirException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new WeirException(
        ErrorCode.CANCELLED, "the query was stopped while its files came", null, e);
  }

  private Lease take(List<MappedFile> wanted, Instant deadline, @Nullable Neighbour neighbour)
      throws InterruptedException {
    requireFitting(wanted);
    Hold hold = hold(wanted, deadline, neighbour);
    boolean done = false;
    try {
      for (FileFetch fetch : hold.underWay) {
        Patience.await(fetch.end(), deadline);
      }
      done = true;
      return hold;
    } finally {
      if (!done) {
        hold.close();
      }
    }
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    try {
      List<FilePart> parts =
          maps.find(reads, this::has, deadline).stream()
              .flatMap(file -> file.parts().stream())
              .toList();
      lock.lock();
      try {
        long missing =
            parts.stream().filter(part -> !index.has(part)).mapToLong(FilePart::bytes).sum();
        if (index.bytes() + missing > index.bytesMax()) {
          return false;
        }
      } finally {
        lock.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    lease(reads, deadline).close();
    return true;
  }

  /**
   * Some bytes of a data file, for another node.
   *
   * @return null unless all of them are here and as they came
   */
  public byte @Nullable [] read(FileRange wanted) {
    Copy copy = new Copy(wanted.getLocation(), wanted.getRowGroup());
    Set<Integer> columns =
        wanted.getColumnsList().stream().map(ColumnRange::getColumn).collect(Collectors.toSet());
    List<CacheIndex.Entry> entries;
    lock.lock();
    try {
      entries = index.lend(copy, columns);
    } finally {
      lock.unlock();
    }
    if (entries == null) {
      return null;
    }
    try {
      return LentBytes.read(folder, wanted, entries);
    } finally {
      lock.lock();
      try {
        index.release(entries);
        room.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  private boolean has(Collection<FilePart> parts) {
    lock.lock();
    try {
      return parts.stream().allMatch(index::has);
    } finally {
      lock.unlock();
    }
  }

  private void requireFitting(List<MappedFile> wanted) {
    long total =
        wanted.stream().flatMap(file -> file.parts().stream()).mapToLong(FilePart::bytes).sum();
    long most;
    lock.lock();
    try {
      most = index.bytesMax();
    } finally {
      lock.unlock();
    }
    if (total > most) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "the statement reads "
              + total
              + " bytes of "
              + wanted.size()
              + " data files, and the node's cache of data files holds "
              + most
              + (most < bytesMax ? " while its disk is nearly full" : ""),
          "Read fewer columns, or less with a condition on the primary key or with a filter, or"
              + " give the cluster a larger cache.");
    }
  }

  /**
   * Takes what is wanted, all at once so that nobody waits for room with some of it in the hand.
   */
  private Hold hold(List<MappedFile> wanted, Instant deadline, @Nullable Neighbour neighbour)
      throws InterruptedException {
    List<FilePart> parts = wanted.stream().flatMap(file -> file.parts().stream()).toList();
    Object self = new Object();
    lock.lockInterruptibly();
    try {
      while (true) {
        boolean turn =
            waiting.isEmpty() || waiting.peekFirst() == self || parts.stream().allMatch(index::has);
        CacheIndex.Taken taken = turn ? index.take(parts) : null;
        if (taken != null) {
          metrics.taken(parts.size() - taken.missing().size(), taken.missing().size());
          metrics.evicted(taken.evicted().size());
          taken.evicted().forEach(this::delete);
          return new Hold(wanted, taken, fetch(wanted, taken, neighbour));
        }
        if (!waiting.contains(self)) {
          waiting.addLast(self);
        }
        long nanos = Duration.between(Instant.now(), deadline).toNanos();
        if (nanos <= 0) {
          throw Patience.late(
              "the deadline passed while the cache of data files was full of files in use");
        }
        long ignored = room.awaitNanos(nanos);
      }
    } finally {
      waiting.remove(self);
      room.signalAll();
      lock.unlock();
    }
  }

  /**
   * Deletes about so much of what nobody reads just now.
   *
   * @return false when there is nothing
   */
  boolean giveUp(long bytes) {
    lock.lock();
    try {
      List<CacheIndex.Entry> gone = index.giveUp(bytes);
      metrics.evicted(gone.size());
      gone.forEach(this::delete);
      return !gone.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Whether there is anything of a data file. */
  boolean hasAnyOf(String location) {
    lock.lock();
    try {
      return index.hasAnyOf(Copy.of(location));
    } finally {
      lock.unlock();
    }
  }

  /** Nothing of the part is to be on the disk. */
  private void delete(CacheIndex.Entry entry) {
    FilePart part = entry.part();
    if (!index.hasAnyOf(part.copy())) {
      folder.delete(part.copy());
    } else if (!index.has(part)) {
      folder.delete(part.copy(), part.ranges());
    }
  }

  /** Has what is missing fetched; answers all fetches that are to be waited for. */
  private Set<FileFetch> fetch(
      List<MappedFile> wanted, CacheIndex.Taken taken, @Nullable Neighbour neighbour) {
    Set<FileFetch> underWay = new HashSet<>();
    for (CacheIndex.Entry entry : taken.wanted()) {
      FileFetch fetch = fetches.get(entry);
      if (fetch != null) {
        underWay.add(fetch);
      }
    }
    Map<Copy, List<CacheIndex.Entry>> missing = new HashMap<>();
    for (CacheIndex.Entry entry : taken.missing()) {
      missing.computeIfAbsent(entry.part().copy(), copy -> new ArrayList<>()).add(entry);
    }
    for (MappedFile file : wanted) {
      List<CacheIndex.Entry> entries = missing.get(file.map().copy());
      if (entries != null) {
        FileFetch.BytesNearby nearby =
            (copy, request, parts) ->
                neighbour == null ? null : near.read(neighbour, copy, request, parts);
        FileFetch fetch =
            new FileFetch(file.file(), file.map(), nearby, folder, this::giveUp, metrics, entries);
        entries.forEach(entry -> fetches.put(entry, fetch));
        underWay.add(fetch);
        fetch.start(threads, this::ended);
      }
    }
    return underWay;
  }

  private void ended(FileFetch fetch) {
    WeirException failure = fetch.failure();
    lock.lock();
    try {
      for (int i = 0; i < fetch.entries().size(); i++) {
        CacheIndex.Entry entry = fetch.entries().get(i);
        fetches.remove(entry);
        if (failure == null) {
          index.arrived(entry, fetch.sums(i));
          changed = true;
        } else {
          index.giveUp(entry);
          index.forget(entry);
          delete(entry);
        }
      }
      room.signalAll();
    } finally {
      lock.unlock();
    }
    if (failure == null) {
      fetch.end().complete(null);
    } else {
      fetch.end().completeExceptionally(failure);
    }
  }

  /** What one lease holds. */
  private final class Hold implements Lease {
    private final List<CacheIndex.Entry> entries;

    /** Fetches of those entries that were not here when it was taken. */
    private final Set<FileFetch> underWay;

    /** Of data files of which there are only some row groups. */
    private final Map<String, List<String>> rowGroups = new HashMap<>();

    private final long bytesFetched;

    private Hold(List<MappedFile> files, CacheIndex.Taken taken, Set<FileFetch> underWay) {
      this.entries = taken.wanted();
      this.bytesFetched =
          taken.missing().stream()
              .filter(entry -> entry.sums().length == 0) // the others are looked at again
              .mapToLong(CacheIndex.Entry::bytes)
              .sum();
      this.underWay = underWay;
      for (MappedFile file : files) {
        Copy copy = file.map().copy();
        if (copy.rowGroup() != Copy.ALL) {
          rowGroups
              .computeIfAbsent(copy.location(), unseen -> new ArrayList<>())
              .add(folder.file(copy).toString());
        }
      }
    }

    @Override
    public List<String> pathsOf(String location) {
      List<String> some = rowGroups.get(location);
      return some == null ? List.of(pathOf(location)) : some;
    }

    @Override
    public long bytesFetched() {
      return bytesFetched;
    }

    @Override
    public boolean doubt() {
      if (entries.isEmpty()) {
        return false;
      }
      metrics.doubted();
      lock.lock();
      try {
        index.doubt(entries);
      } finally {
        lock.unlock();
      }
      return true;
    }

    @Override
    public void close() {
      lock.lock();
      try {
        index.release(entries);
        for (FileFetch fetch : underWay) {
          // One that has ended is not in the way of anybody.
          if (fetch.entries().stream().noneMatch(index::isUsed)) {
            fetch.entries().stream().filter(fetches::containsKey).forEach(index::giveUp);
            fetch.stop(new WeirException(ErrorCode.CANCELLED, "nobody needs the file any more"));
          }
        }
        room.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /** Stops what is being fetched. What is here stays for the next start. */
  @Override
  public void close() {
    timer.close();
    Set<FileFetch> open;
    lock.lock();
    try {
      open = new HashSet<>(fetches.values());
    } finally {
      lock.unlock();
    }
    open.forEach(fetch -> fetch.stop(Patience.stopping()));
    threads.shutdownNow();
    requests.close();
    // Those that had not begun will not end by themselves.
    open.forEach(fetch -> fetch.end().completeExceptionally(Patience.stopping()));
    save();
  }
}
