package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.planner.PlannedTable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A rollup that exists or may be built, with the account of its misses. Thread-safe. */
final class Rollup {
  private final BuildBackoff backoff;
  private final RollupKey key;
  private final String name;
  private final Map<RelationKey, Set<Integer>> columns;
  private final List<String> filteredKeys;
  private final Lock updating = new ReentrantLock();
  private volatile @Nullable RollupContents contents;
  private @Nullable Refusal failure;
  private double missShare = 1;
  private Duration missTime = Duration.ZERO;

  /**
   * @param columns field IDs of the columns that a build reads
   * @param filteredKeys the keys to sort by
   */
  Rollup(
      RollupKey key,
      Map<RelationKey, Set<Integer>> columns,
      Collection<String> filteredKeys,
      BuildBackoff backoff) {
    this.backoff = backoff;
    this.key = key;
    // Users see the name, and a digest of the key would confirm guesses of others' literals.
    this.name = UUID.randomUUID().toString().substring(0, 8);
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

  void recordHit() {
    backoff.recordHit();
  }

  /**
   * Records a query that read the table, and returns whether such queries have paid for a build.
   *
   * @param share the fraction of the table's rows that the query scanned
   */
  synchronized boolean recordMiss(double share, Duration time) {
    missShare = share;
    missTime = time;
    return backoff.recordMiss(share);
  }

  void recordBuild() {
    backoff.recordBuild();
  }

  synchronized void recordFailure(Refusal reason) {
    failure = reason;
    backoff.recordFailure(reason);
  }

  /** Returns why the rollup was discarded; null if it was not, or has been built since. */
  synchronized @Nullable Refusal failure() {
    return failure == null && contents == null ? backoff.shapeFailure() : failure;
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
