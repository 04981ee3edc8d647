package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.cache.file.RangeRequest.Slice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetches columns of one data file into the local cache, stopping early if no query needs them.
 * Byte ranges that are already on disk, for example from before a restart, are reused if their
 * checksums match.
 */
final class FileFetch {
  private final RemoteFile remote;
  private final FileLayout map;
  private final PeerReader peer;
  private final CacheDirectory folder;
  private final LongPredicate evict;
  private final FileCacheMetrics metrics;
  private final List<CacheIndex.Entry> entries;
  private final int[][] checksums;
  private final CompletableFuture<Void> completion = new CompletableFuture<>();
  private final AtomicReference<@Nullable WeirException> failure = new AtomicReference<>();
  private final AtomicInteger pendingRequests = new AtomicInteger();

  /**
   * Reads the bytes of a range request from another node's cache. Returns null if they must be read
   * from the object store instead.
   */
  interface PeerReader {
    byte @Nullable [] read(LocalCopy copy, RangeRequest request, List<FilePart> parts);
  }

  /**
   * @param evict called when the disk is full, to evict about the given number of bytes from the
   *     cache; returns false if nothing can be evicted
   */
  FileFetch(
      RemoteFile remote,
      FileLayout map,
      PeerReader peer,
      CacheDirectory folder,
      LongPredicate evict,
      FileCacheMetrics metrics,
      List<CacheIndex.Entry> entries) {
    this.remote = remote;
    this.map = map;
    this.peer = peer;
    this.folder = folder;
    this.evict = evict;
    this.metrics = metrics;
    this.entries = entries;
    this.checksums = new int[entries.size()][];
  }

  /** Returns the cache entries that this fetch fills. */
  List<CacheIndex.Entry> entries() {
    return entries;
  }

  /**
   * Returns the checksums of the data fetched for the cache entry at index {@code entry}, one for
   * each byte range (slice).
   */
  int[] checksums(int entry) {
    return checksums[entry];
  }

  /** Returns the reason the fetch failed or was stopped, or null if there is none. */
  @Nullable WeirException failure() {
    return failure.get();
  }

  /** Returns a future that completes when all requested data is on disk or the fetch has failed. */
  CompletableFuture<Void> completion() {
    return completion;
  }

  /** Stops the fetch. Requests that have not started are skipped. */
  void stop(WeirException reason) {
    failure.compareAndSet(null, reason);
  }

  /**
   * Starts the fetch.
   *
   * @param threads an executor whose threads may block on object store requests
   * @param done called after the last request has ended
   */
  void start(Executor threads, Consumer<FileFetch> done) {
    List<FilePart> parts = parts();
    for (int i = 0; i < checksums.length; i++) {
      checksums[i] = new int[RangeRequest.slices(i, parts.get(i)).size()];
    }
    List<RangeRequest> requests = RangeRequest.of(parts);
    pendingRequests.set(requests.size());
    for (RangeRequest request : requests) {
      try {
        threads.execute(
            Tracing.wrap(
                () -> {
                  run(request);
                  onRequestDone(done);
                }));
      } catch (RejectedExecutionException closed) {
        stop(
            new WeirException(
                ErrorCode.UNAVAILABLE, "the node is shutting down", "Try again in a moment."));
        onRequestDone(done);
      }
    }
  }

  private List<FilePart> parts() {
    return entries.stream().map(CacheIndex.Entry::part).toList();
  }

  private void onRequestDone(Consumer<FileFetch> done) {
    if (pendingRequests.decrementAndGet() == 0) {
      done.accept(this);
    }
  }

  private void run(RangeRequest request) {
    if (failure.get() != null) {
      return;
    }
    try {
      if (!request.slices().stream().allMatch(this::isValidOnDisk)) {
        fetch(request);
      }
    } catch (WeirException e) {
      stop(e);
    } catch (RuntimeException | OutOfMemoryError e) {
      stop(new WeirException(ErrorCode.INTERNAL, "cannot fetch a data file: " + e, null, e));
    }
  }

  private boolean isValidOnDisk(Slice slice) {
    int[] known = entries.get(slice.part()).checksums();
    if (slice.number() >= known.length) {
      return false;
    }
    byte[] bytes = folder.read(map.copy(), slice.range());
    int sum = bytes == null ? 0 : RangeRequest.checksum(ByteBuffer.wrap(bytes));
    checksums[slice.part()][slice.number()] = sum;
    return bytes != null && sum == known[slice.number()];
  }

  private void fetch(RangeRequest request) {
    byte[] bytes = map.readFromFooter(request.range());
    if (bytes == null) {
      bytes = peer.read(map.copy(), request, parts());
    }
    if (bytes == null) {
      bytes = remote.read(request.range());
      metrics.fetched(bytes.length);
    }
    for (Slice slice : request.slices()) {
      int from = Math.toIntExact(slice.range().offset() - request.range().offset());
      ByteBuffer part = ByteBuffer.wrap(bytes, from, Math.toIntExact(slice.range().length()));
      checksums[slice.part()][slice.number()] = RangeRequest.checksum(part.duplicate());
      folder.write(map.copy(), slice.range().offset(), part, evict);
    }
  }
}
