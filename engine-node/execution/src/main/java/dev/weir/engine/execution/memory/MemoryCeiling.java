package dev.weir.engine.execution.memory;

import java.time.Duration;

/**
 * Decides how much resident memory the process may have, and whether an allocation fits. Sizes are
 * in bytes. Does no I/O. Thread-safe.
 */
final class MemoryCeiling {
  /** The share of the container's memory left to the JVM, the kernel and small allocations. */
  private static final int RESERVE_PERCENT = 10;

  /**
   * The least native memory beyond DuckDB's limit. It holds the JVM's classes and code, Arrow
   * buffers, and the values that statements are computing.
   */
  private static final long ALLOWANCE_MIN = 768L << 20;

  /** A mapping of this size takes long enough to fill that others are requested meanwhile. */
  private static final long SLOW_TO_FILL = 32L << 20;

  private static final long FILL_NANOS = Duration.ofSeconds(3).toNanos();

  private final long container;
  private final long nativeMax;

  /** The resident memory that is expected once the recent large mappings have been filled. */
  private long expected;

  private long expectedSinceNanos;
  private long mappedAfterGrant;

  /**
   * Creates the ceiling.
   *
   * @param container the memory limit of the container, or else the memory of the machine
   * @param sqlMemory DuckDB's memory limit
   */
  MemoryCeiling(long container, long sqlMemory) {
    this.container = container;
    this.nativeMax = sqlMemory + Math.max(ALLOWANCE_MIN, sqlMemory / 2);
  }

  /** Returns the distance to the ceiling, which is negative above it. */
  long headroom(MemoryUsage usage) {
    return Math.min(container - container / 100 * RESERVE_PERCENT, usage.heap() + nativeMax)
        - usage.resident();
  }

  /** Returns whether a mapping fits below the ceiling, and if so, expects it to be filled. */
  synchronized boolean admit(long size, MemoryUsage usage, long nowNanos) {
    long unmapped = Math.max(0, mappedAfterGrant - usage.mapped());
    expected = nowNanos - expectedSinceNanos > FILL_NANOS ? 0 : Math.max(0, expected - unmapped);
    long unfilled = Math.max(0, expected - usage.resident());
    boolean fits = size <= headroom(usage) - unfilled;
    mappedAfterGrant = usage.mapped() + (fits ? size : 0);
    if (fits && size >= SLOW_TO_FILL) {
      expected = usage.resident() + unfilled + size;
      expectedSinceNanos = nowNanos;
    }
    return fits;
  }
}
