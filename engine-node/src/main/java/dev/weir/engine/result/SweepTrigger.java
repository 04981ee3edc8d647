package dev.weir.engine.result;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when enough has been added to a result store that its limits must be enforced again. A
 * sweep visits all results, so sweeping on every addition would be slow with thousands of small
 * results. The limits are exceeded by at most one sixteenth. Thread-safe.
 */
final class SweepTrigger {
  private static final long LIMIT_DIVISOR = 16;

  private final ResultStoreConfig config;
  private final AtomicLong results = new AtomicLong();
  private final AtomicLong heapBytes = new AtomicLong();
  private final AtomicLong diskBytes = new AtomicLong();

  SweepTrigger(ResultStoreConfig config) {
    this.config = config;
  }

  /** Records an added result and returns whether a sweep is due. */
  boolean added(long heap, long disk) {
    return results.incrementAndGet() > config.resultsMax() / LIMIT_DIVISOR
        | heapBytes.addAndGet(heap) > config.heapBytesTotal() / LIMIT_DIVISOR
        | diskBytes.addAndGet(disk) > config.diskBytesTotal() / LIMIT_DIVISOR;
  }

  /**
   * Records that a result has grown in memory, which counts toward the check at the next addition.
   */
  void recordGrowth(long heap) {
    heapBytes.addAndGet(heap);
  }

  /** Resets the counters for a sweep. */
  void reset() {
    results.set(0);
    heapBytes.set(0);
    diskBytes.set(0);
  }
}
