package dev.weir.engine.result;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when a result store must enforce its limits again (a sweep), based on how much has been
 * added since the last time. A sweep visits all results, so sweeping after every addition would be
 * slow with thousands of small results. Between sweeps, each limit is exceeded by at most one
 * sixteenth. Thread-safe.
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

  /**
   * Records the heap and disk bytes of a newly stored result, and returns whether the store should
   * now enforce its limits.
   */
  boolean added(long heap, long disk) {
    return results.incrementAndGet() > config.resultsMax() / LIMIT_DIVISOR
        | heapBytes.addAndGet(heap) > config.heapBytesTotal() / LIMIT_DIVISOR
        | diskBytes.addAndGet(disk) > config.diskBytesTotal() / LIMIT_DIVISOR;
  }

  /**
   * Records that a stored result uses more heap memory. The growth is taken into account by the
   * next call to {@link #added}.
   */
  void recordGrowth(long heap) {
    heapBytes.addAndGet(heap);
  }

  /** Resets the counts of added results and bytes. Called when the store enforces its limits. */
  void reset() {
    results.set(0);
    heapBytes.set(0);
    diskBytes.set(0);
  }
}
