package dev.weir.engine.cache.rollup;

import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.planner.PlannedTable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A rollup that exists or may be built, with the account of its misses. Thread-safe. */
final class Rollup {
  /** A build costs about as much as this many scans of the table. */
  static final int BUILD_SCANS = 2;

  /** Multiplies the price of the next build after one that failed or was hardly used. */
  private static final int BACKOFF = 8;

  private static final int PRICE_SCANS_MAX = 4_096;

  private final RollupKey key;
  private final String name;
  private final Map<RelationKey, Set<Integer>> columns;
  private final List<String> filteredKeys;
  private final Lock updating = new ReentrantLock();
  private volatile @Nullable RollupContents contents;
  private @Nullable Refusal failure;
  private int priceScans = BUILD_SCANS;
  private double missedScans;
  private double missShare = 1;
  private Duration missTime = Duration.ZERO;
  private long hits;

  /**
   * @param columns field IDs of the columns that a build reads
   * @param filteredKeys the keys to sort by
   */
  Rollup(RollupKey key, Map<RelationKey, Set<Integer>> columns, Collection<String> filteredKeys) {
    this.key = key;
    this.name = Sha256.hex(key.toString(), 4);
    this.columns = columns;
    this.filteredKeys = List.copyOf(filteredKeys);
  }

  RollupKey key() {
    return key;
  }

  RollupShape shape() {
    return key.shape();
  }

  String name() {
    return name;
  }

  Map<RelationKey, Set<Integer>> columns() {
    return columns;
  }

  List<String> filteredKeys() {
    return filteredKeys;
  }

  /** Returns the lock that keeps several threads from computing the same change. */
  Lock updating() {
    return updating;
  }

  /** Returns the contents without retaining their files; null if the rollup is not built. */
  @Nullable RollupContents peek() {
    return contents;
  }

  /** Returns the contents, which the caller must release; null if the rollup is not built. */
  synchronized @Nullable RollupContents acquire() {
    if (contents != null) {
      contents.retain();
    }
    return contents;
  }

  /** Only {@link RollupStore} may call this, because it lists the built rollups. */
  synchronized void replace(@Nullable RollupContents next) {
    if (next != null) {
      next.retain();
      failure = null;
    }
    if (contents != null) {
      contents.release();
    }
    contents = next;
  }

  synchronized void recordHit() {
    missedScans = 0;
    if (++hits >= BUILD_SCANS) {
      priceScans = BUILD_SCANS;
    }
  }

  /**
   * Records a query that read the table, and returns whether such queries have paid for a build.
   *
   * @param share the fraction of the table's rows that the query scanned
   */
  synchronized boolean recordMiss(double share, Duration time) {
    missShare = share;
    missTime = time;
    missedScans += share;
    return Math.round(missedScans) >= priceScans;
  }

  /**
   * Raises the price until hits lower it, so that a rollup that every commit outdates is rarely
   * rebuilt.
   */
  synchronized void recordBuild() {
    missedScans = 0;
    hits = 0;
    priceScans = Math.min(PRICE_SCANS_MAX, priceScans * BACKOFF);
  }

  synchronized void recordFailure(Refusal reason) {
    failure = reason;
    missedScans = 0;
    if (reason == Refusal.TOO_MANY_GROUPS || reason == Refusal.TYPE) {
      priceScans = PRICE_SCANS_MAX;
    }
  }

  /** Returns why the rollup was discarded; null if it was not, or has been built since. */
  synchronized @Nullable Refusal failure() {
    return failure;
  }

  /** Estimates the rows that a query scans without the rollup. */
  synchronized long missRows(PlannedTable snapshot) {
    return (long) (missShare * snapshot.rowsTotal());
  }

  /** Returns the duration of the last query that read the table. */
  synchronized Duration missTime() {
    return missTime;
  }
}
