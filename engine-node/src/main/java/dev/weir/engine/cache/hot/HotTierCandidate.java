package dev.weir.engine.cache.hot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Accumulates the cost that statements incur because columns of one snapshot are not in the hot
 * tier, and decides when to load them: once that cost equals the cost of loading. For a single
 * column this is at most twice the optimal cost (the ski-rental rule; Karlin et al., "Competitive
 * snoopy caching", 1988). Accumulated cost decays with a half-life of one hour. Not thread-safe.
 */
final class HotTierCandidate {
  private static final double HALF_LIFE_NANOS = TimeUnit.HOURS.toNanos(1);

  /**
   * Columns that have accumulated this fraction of their load cost are included, because rewriting
   * the file for them later would cost more.
   */
  private static final double NEARLY_DUE_FRACTION = 0.5;

  private final Map<Integer, Double> missCosts = new HashMap<>();
  private double tableMissCost;
  private boolean fullWrite;
  private long lastNanos;

  HotTierCandidate(long nowNanos) {
    this.lastNanos = nowNanos;
  }

  /**
   * Records that a statement read these columns from data files.
   *
   * @param rows the number of rows read
   * @param checked how many of those rows are in files with deletes, which the hot tier has already
   *     applied
   * @param costs the cost profiles of all columns of the table
   */
  void recordMiss(
      Set<Integer> columns,
      long rows,
      long checked,
      Map<Integer, HotTierCosts.Column> costs,
      long nowNanos) {
    double decay = Math.pow(0.5, (nowNanos - lastNanos) / HALF_LIFE_NANOS);
    lastNanos = nowNanos;
    // A column can be dropped without a new snapshot.
    missCosts.keySet().retainAll(costs.keySet());
    missCosts.replaceAll((column, nanos) -> nanos * decay);
    tableMissCost = tableMissCost * decay + HotTierCosts.TABLE_SAVED;
    for (int column : columns) {
      double check = checked * HotTierCosts.ROW_CHECKED / columns.size();
      missCosts.merge(column, rows * costs.get(column).saved() + check, Double::sum);
    }
  }

  /** Returns the columns worth including in the next write. */
  Set<Integer> nearlyDue(long rows, Map<Integer, HotTierCosts.Column> costs) {
    Set<Integer> columns = new HashSet<>();
    missCosts.forEach(
        (column, nanos) -> {
          if (nanos >= NEARLY_DUE_FRACTION * rows * costs.get(column).fill()) {
            columns.add(column);
          }
        });
    return columns;
  }

  /**
   * Returns whether the accumulated cost justifies writing a file with these columns.
   *
   * @param rows the number of rows to write
   * @param extra any additional cost of the write, in nanoseconds
   */
  boolean isDue(
      Set<Integer> columns, long rows, Map<Integer, HotTierCosts.Column> costs, double extra) {
    double gain = tableMissCost;
    double cost = HotTierCosts.TABLE_FILL + extra;
    for (int column : columns) {
      gain += missCosts.getOrDefault(column, 0.0);
      cost += rows * costs.get(column).fill();
    }
    return gain >= cost;
  }

  /** Records that the snapshot is not a pure append to a snapshot in the hot tier. */
  void requireFullWrite() {
    fullWrite = true;
  }

  /** Returns whether the file must be built from all data files instead of incrementally. */
  boolean needsFullWrite() {
    return fullWrite;
  }
}
