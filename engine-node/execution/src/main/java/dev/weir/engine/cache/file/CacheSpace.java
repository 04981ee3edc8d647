package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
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
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides the space of a {@link FileCache} among statements, and starts the fetches that fill it.
 * Holds the cache's only lock. Thread-safe.
 */
final class CacheSpace {
  /** The scan window takes this fraction of the cache, up to {@link #WINDOW_BYTES_MAX}. */
  private static final int WINDOW_DIVISOR = 4;

  private static final long WINDOW_BYTES_MAX = 512L << 20;

  /**
   * The space that one statement has reserved.
   *
   * @param pendingFetches the fetches of the entries that were not cached yet
   * @param window null unless the statement streams a table
   */
  record Hold(
      List<CacheIndex.Entry> entries,
      long bytesFetched,
      Set<FileFetch> pendingFetches,
      @Nullable ScanWindow window) {}

  private final long configuredBytes;
  private final CacheDirectory folder;
  private final Executor threads;
  private final PeerCacheReader near;
  private final FileCacheMetrics metrics;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition spaceAvailable = lock.newCondition();
  private final CacheIndex index;
  private final Map<CacheIndex.Entry, FileFetch> fetches = new HashMap<>();

  /**
   * Requests waiting for cache space. They are served in arrival order, so that a statement that
   * needs much space is not starved by smaller ones.
   */
  private final Deque<Object> waiting = new ArrayDeque<>();

  /** Whether a fetch has completed since the index was last saved. */
  private boolean changed;

  /** The window of streaming scans; null, and taking no space, while no statement uses it. */
  private @Nullable ScanWindow window;

  private int windowUsers;

  CacheSpace(
      long bytesMax,
      CacheDirectory folder,
      Executor threads,
      PeerCacheReader near,
      FileCacheMetrics metrics) {
    this.configuredBytes = bytesMax;
    this.index = new CacheIndex(bytesMax);
    this.folder = folder;
    this.threads = threads;
    this.near = near;
    this.metrics = metrics;
  }

  private <T extends @Nullable Object> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  /** Runs an action under the lock, and wakes the statements that wait for space. */
  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
      spaceAvailable.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** See {@link CacheIndex#restore}. */
  boolean restore(FilePart part, int[] checksums) {
    return locked(() -> index.restore(part, checksums));
  }

  /**
   * Sets the size limit and evicts any excess.
   *
   * @param limit computes the limit from the number of cached bytes
   */
  void limit(LongUnaryOperator limit) {
    change(
        () -> {
          index.limit(limit.applyAsLong(index.bytes()));
          if (index.bytes() > index.bytesMax()) {
            deleteEvicted(index.giveUp(index.bytes() - index.bytesMax()));
          }
        });
  }

  long bytes() {
    return locked(index::bytes);
  }

  long bytesMax() {
    return locked(index::bytesMax);
  }

  /** Returns the size limit for an error message, with the reason if it is reduced. */
  String describeLimit() {
    long limit = bytesMax();
    return limit + " bytes" + (limit < configuredBytes ? " while its disk is nearly full" : "");
  }

  boolean has(Collection<FilePart> parts) {
    return locked(() -> parts.stream().allMatch(index::has));
  }

  boolean hasAnyOf(LocalCopy copy) {
    return locked(() -> index.hasAnyOf(copy));
  }

  boolean fitsWithoutEviction(Collection<FilePart> parts) {
    return locked(
        () ->
            index.bytes()
                    + parts.stream()
                        .filter(part -> !index.has(part))
                        .mapToLong(FilePart::bytes)
                        .sum()
                <= index.bytesMax());
  }

  /** Returns all fetched entries, or none if no fetch has completed since the previous call. */
  List<CacheIndex.Entry> entriesToSave() {
    return locked(
        () -> {
          List<CacheIndex.Entry> cached = changed ? index.arrived() : List.of();
          changed = false;
          return cached;
        });
  }

  Set<FileFetch> openFetches() {
    return locked(() -> Set.copyOf(fetches.values()));
  }

  /** See {@link CacheIndex#pinIfCached}. */
  @Nullable List<CacheIndex.Entry> pinIfCached(LocalCopy copy, Set<Integer> columns) {
    return locked(() -> index.pinIfCached(copy, columns));
  }

  void unpin(List<CacheIndex.Entry> entries) {
    change(() -> index.release(entries));
  }

  /** Marks entries for checksum verification before their next read. */
  void markUnverified(List<CacheIndex.Entry> entries) {
    metrics.recordReverification();
    change(() -> index.markUnverified(entries));
  }

  /**
   * Reserves cache space for all requested columns at once, so that no request waits for space
   * while it holds space that other requests need.
   *
   * @param streams whether to reserve the scan window too
   */
  Hold reserve(
      List<MappedFile> desired, boolean streams, Instant deadline, @Nullable Neighbour peer)
      throws InterruptedException {
    List<FilePart> parts = desired.stream().flatMap(file -> file.parts().stream()).toList();
    Object self = new Object();
    lock.lockInterruptibly();
    try {
      while (true) {
        boolean opensWindow = streams && window == null;
        long windowBytes =
            opensWindow ? Math.min(WINDOW_BYTES_MAX, index.bytesMax() / WINDOW_DIVISOR) : 0;
        // Streaming statements always queue: otherwise they could hold the window forever.
        boolean turn =
            waiting.isEmpty()
                || waiting.peekFirst() == self
                || (!streams && parts.stream().allMatch(index::has));
        CacheIndex.Reservation reservation = turn ? index.reserve(parts, windowBytes) : null;
        if (reservation != null) {
          metrics.recordLookups(
              parts.size() - reservation.missing().size(), reservation.missing().size());
          deleteEvicted(reservation.evicted());
          if (opensWindow) {
            window = new ScanWindow(windowBytes, new WindowOverflow());
          }
          windowUsers += streams ? 1 : 0;
          long bytesFetched =
              reservation.missing().stream()
                  .filter(entry -> entry.checksums().length == 0)
                  .mapToLong(CacheIndex.Entry::bytes)
                  .sum();
          return new Hold(
              reservation.desired(),
              bytesFetched,
              fetch(desired, reservation, peer),
              streams ? window : null);
        }
        if (!waiting.contains(self)) {
          waiting.addLast(self);
        }
        long nanos = Duration.between(Instant.now(), deadline).toNanos();
        if (nanos <= 0) {
          throw FetchDeadline.exceeded(
              "the deadline passed while the data file cache was full of files in use");
        }
        long ignored = spaceAvailable.awaitNanos(nanos);
      }
    } finally {
      waiting.remove(self);
      spaceAvailable.signalAll();
      lock.unlock();
    }
  }

  /** Releases a statement's space, and cancels the fetches that no other statement needs. */
  void release(Hold hold) {
    change(
        () -> {
          index.release(hold.entries());
          ScanWindow held = hold.window();
          if (held != null && --windowUsers == 0) {
            index.freeSpace(held.capacity());
            window = null;
          }
          hold.pendingFetches().forEach(this::cancelIfUnused);
        });
  }

  /** If the fetch has already completed, its data stays cached. */
  private void cancelIfUnused(FileFetch fetch) {
    if (fetch.entries().stream().noneMatch(index::isUsed)) {
      fetch.entries().stream().filter(fetches::containsKey).forEach(index::giveUp);
      fetch.stop(
          new WeirException(
              ErrorCode.CANCELLED,
              "the fetch was cancelled because no query needs the data file any more"));
    }
  }

  /**
   * Evicts about {@code bytes} bytes of cached data that no query is using.
   *
   * @return false if nothing could be evicted
   */
  boolean evict(long bytes) {
    return locked(
        () -> {
          List<CacheIndex.Entry> evicted = index.giveUp(bytes);
          deleteEvicted(evicted);
          return !evicted.isEmpty();
        });
  }

  private void deleteEvicted(List<CacheIndex.Entry> evicted) {
    metrics.evicted(evicted.size());
    evicted.forEach(this::delete);
  }

  /**
   * Deletes a removed cache entry's bytes from disk, unless the same data has been requested again
   * in the meantime.
   */
  private void delete(CacheIndex.Entry entry) {
    FilePart part = entry.part();
    if (!index.hasAnyOf(part.copy())) {
      folder.delete(part.copy());
    } else if (!index.has(part)) {
      folder.delete(part.copy(), part.ranges());
    }
  }

  /**
   * Starts fetching the reserved cache entries that are missing, and returns all fetches that the
   * caller must wait for.
   */
  private Set<FileFetch> fetch(
      List<MappedFile> desired, CacheIndex.Reservation reservation, @Nullable Neighbour peer) {
    Set<FileFetch> pendingFetches = new HashSet<>();
    for (CacheIndex.Entry entry : reservation.desired()) {
      FileFetch fetch = fetches.get(entry);
      if (fetch != null) {
        pendingFetches.add(fetch);
      }
    }
    Map<LocalCopy, List<CacheIndex.Entry>> missing = new HashMap<>();
    for (CacheIndex.Entry entry : reservation.missing()) {
      missing.computeIfAbsent(entry.part().copy(), copy -> new ArrayList<>()).add(entry);
    }
    for (MappedFile file : desired) {
      List<CacheIndex.Entry> entries = missing.get(file.map().copy());
      if (entries != null) {
        FileFetch.PeerReader nearby =
            (copy, request, parts) -> peer == null ? null : near.read(peer, copy, request, parts);
        FileFetch fetch =
            new FileFetch(file.file(), file.map(), nearby, folder, this::evict, metrics, entries);
        entries.forEach(entry -> fetches.put(entry, fetch));
        pendingFetches.add(fetch);
        fetch.start(threads, this::onFetchDone);
      }
    }
    return pendingFetches;
  }

  private void onFetchDone(FileFetch fetch) {
    WeirException failure = fetch.failure();
    change(
        () -> {
          for (int i = 0; i < fetch.entries().size(); i++) {
            CacheIndex.Entry entry = fetch.entries().get(i);
            fetches.remove(entry);
            if (failure == null) {
              index.arrived(entry, fetch.checksums(i));
              changed = true;
            } else {
              index.giveUp(entry);
              index.freeSpace(entry);
              delete(entry);
            }
          }
        });
    if (failure == null) {
      fetch.completion().complete(null);
    } else {
      fetch.completion().completeExceptionally(failure);
    }
  }

  /** Lends space that no statement has pinned to the scan window. */
  private final class WindowOverflow implements ScanWindow.Overflow {
    @Override
    public void borrow(long bytes, long totalBytes) {
      change(
          () -> {
            CacheIndex.Reservation reservation = index.reserve(List.of(), bytes);
            if (reservation == null) {
              throw new WeirException(
                  ErrorCode.DISK_FULL,
                  "the statement reads "
                      + totalBytes
                      + " bytes of a single row group, but the node's data file cache holds only "
                      + describeLimit()
                      + (totalBytes > index.bytesMax() ? "" : ", of which too much is in use"),
                  "Read fewer columns, rewrite the table with a smaller row_group_rows, or give the"
                      + " cluster a larger cache.");
            }
            deleteEvicted(reservation.evicted());
          });
    }

    @Override
    public void restore(long bytes) {
      change(() -> index.freeSpace(bytes));
    }
  }
}
