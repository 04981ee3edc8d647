package dev.weir.engine.acceleration.rollup;

import org.jspecify.annotations.Nullable;

/**
 * The misses that the next build needs. Rollups that differ only in the snapshots of joined or
 * policy tables share an instance, so that commits do not reset it. Thread-safe.
 */
final class BuildBackoff {
  /** A build costs about as much as this many scans of the table. */
  static final int BUILD_SCANS = 2;

  /** Multiplies the price of the next build after one that failed or was hardly used. */
  private static final int FACTOR = 8;

  private static final int PRICE_SCANS_MAX = 4_096;

  private int priceScans = BUILD_SCANS;
  private double missedScans;
  private long hits;
  private @Nullable Refusal shapeFailure;

  synchronized void recordHit() {
    missedScans = 0;
    shapeFailure = null;
    if (++hits >= BUILD_SCANS) {
      priceScans = BUILD_SCANS;
    }
  }

  /** Returns whether the misses have paid for a build. */
  synchronized boolean recordMiss(double scans) {
    missedScans += scans;
    return Math.round(missedScans) >= priceScans;
  }

  /**
   * Raises the price until hits lower it, so that a rollup that every commit outdates is rarely
   * rebuilt.
   */
  synchronized void recordBuild() {
    missedScans = 0;
    hits = 0;
    priceScans = Math.min(PRICE_SCANS_MAX, priceScans * FACTOR);
  }

  synchronized void recordFailure(Refusal reason) {
    missedScans = 0;
    if (reason == Refusal.TOO_MANY_GROUPS || reason == Refusal.TYPE) {
      priceScans = PRICE_SCANS_MAX;
      shapeFailure = reason;
    }
  }

  /** Returns a failure that other snapshots are likely to repeat; null if there is none. */
  synchronized @Nullable Refusal shapeFailure() {
    return shapeFailure;
  }
}
