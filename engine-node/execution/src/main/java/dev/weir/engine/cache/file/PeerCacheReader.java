package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.ColumnRange;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.cache.file.RangeRequest.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads from another node's cache instead of the object store, as long as that is faster on
 * average. Thread-safe.
 */
final class PeerCacheReader {
  /**
   * While other nodes respond more slowly than the object store, one in this many requests is still
   * sent to them, to detect when they become faster.
   */
  private static final int PROBE_INTERVAL = 50;

  /** Weight of the latest sample in the moving average. */
  private static final double SMOOTHING = 0.1;

  private final PeerCaches peers;
  private final HedgedRequests store;
  private final FileCacheMetrics metrics;

  // Guarded by this.
  private double averageNanos;
  private long skipped;

  PeerCacheReader(PeerCaches peers, HedgedRequests store, FileCacheMetrics metrics) {
    this.peers = peers;
    this.store = store;
    this.metrics = metrics;
  }

  /**
   * Reads the bytes of a range request from another node's cache.
   *
   * @param parts the parts of the data file that the request covers
   * @return null if the bytes must be read from the object store instead
   */
  byte @Nullable [] read(
      Neighbour peer, LocalCopy copy, RangeRequest request, List<FilePart> parts) {
    if (ForeignLocations.isUnversioned(copy.location()) || !shouldTryPeer()) {
      return null;
    }
    long started = System.nanoTime();
    byte[] bytes = peers.read(peer, message(copy, request, parts));
    recordLatency(System.nanoTime() - started);
    if (bytes == null || bytes.length != request.range().length()) {
      return null;
    }
    metrics.fetchedFromPeer(bytes.length);
    return bytes;
  }

  private static FileRange message(LocalCopy copy, RangeRequest request, List<FilePart> parts) {
    FileRange.Builder message =
        FileRange.newBuilder()
            .setLocation(copy.location())
            .setRowGroup(copy.rowGroup())
            .setOffset(request.range().offset())
            .setLength(Math.toIntExact(request.range().length()));
    for (Slice slice : request.slices()) {
      message.addColumns(
          ColumnRange.newBuilder()
              .setColumn(parts.get(slice.part()).id())
              .setOffset(slice.range().offset())
              .setLength(Math.toIntExact(slice.range().length())));
    }
    return message.build();
  }

  private synchronized boolean shouldTryPeer() {
    return averageNanos <= store.averageNanos() || ++skipped % PROBE_INTERVAL == 0;
  }

  /** Records a latency sample. Cache misses count too, because they also cost time. */
  private synchronized void recordLatency(long nanos) {
    averageNanos += (averageNanos == 0 ? 1 : SMOOTHING) * (nanos - averageNanos);
  }
}
