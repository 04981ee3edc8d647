package dev.weir.engine.acceleration.hot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides when to load columns of one table into the hot tier. It accumulates the extra cost that
 * statements incur by reading the columns from data files. The columns are loaded once that cost
 * equals the cost of loading them.
 *
 * <p>For a single column, the total is at most twice the optimal cost (the ski-rental rule; Karlin
 * et al., "Competitive snoopy caching", 1988). Accumulated cost decays with a half-life of one
 * hour. Not thread-safe.
 */
final class HotTierCandidate {
  private static final double HALF_LIFE_NANOS = TimeUnit.HOURS.toNanos(1);

  /**
   * When a hot tier file is written, a column is included if its cache misses have already cost
   * this fraction of the cost of loading it. Rewriting the file to add the column later would cost
   * more.
   */
  private static final double NEARLY_DUE_FRACTION = 0.5;

  /** Three scans, allowing for their decay. */
  private static final double FREQUENT_SCANS = 2.5;

  /** A statement that reads this share of a table counts as a whole scan. */
  private static final double SCAN_SHARE = 0.25;

  private final Map<Integer, Double> scans = new HashMap<>();
  private final Map<Integer, Double> missCosts = new HashMap<>();
  private double tableMissCost;
  private boolean fullWrite;
  private long lastNanos;

  HotTierCandidate(long nowNanos) {
    this.lastNanos = nowNanos;
  }

  /**
   * Records that a statement read these columns from data files instead of the hot tier.
   *
   * @param rows the number of rows read
   * @param checked how many of those rows had to be checked against delete files, which the hot
   *     tier avoids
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
    // Forget columns that the table no longer has: a column can be dropped without creating a new
    // snapshot.
    missCosts.keySet().retainAll(costs.keySet());
    missCosts.replaceAll((column, nanos) -> nanos * decay);
    scans.keySet().retainAll(costs.keySet());
    scans.replaceAll((column, count) -> count * decay);
    tableMissCost = tableMissCost * decay + HotTierCosts.TABLE_SAVED;
    for (int column : columns) {
      double check = checked * HotTierCosts.ROW_CHECKED / columns.size();
      missCosts.merge(column, rows * costs.get(column).saved() + check, Double::sum);
    }
  }

  /**
   * Returns the columns that have missed the hot tier often enough to be included when the
   * snapshot's hot tier file is next written.
   */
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
   * Returns whether the accumulated cost of cache misses justifies writing these columns to the hot
   * tier.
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

  /**
   * Records that the last miss was part of a large statement.
   *
   * @param share the fraction of the table's rows that it read
   */
  void recordScan(Set<Integer> columns, double share) {
    columns.forEach(column -> scans.merge(column, Math.min(1, share / SCAN_SHARE), Double::sum));
  }

  /** Returns the columns that are worth loading in idle time, which costs queries nothing. */
  Set<Integer> frequent() {
    Set<Integer> columns = new HashSet<>(scans.keySet());
    columns.removeIf(column -> scans.get(column) < FREQUENT_SCANS);
    return columns;
  }

  /** Forgets the misses of columns that have been written, or that could not be. */
  void reset(Set<Integer> columns) {
    missCosts.keySet().removeAll(columns);
    scans.keySet().removeAll(columns);
    tableMissCost = 0;
    fullWrite = false;
  }

  void resetScans() {
    scans.clear();
  }

  /** Records that the table's hot tier file could not be refreshed. */
  void requireFullWrite() {
    fullWrite = true;
  }

  /** Returns whether the misses must pay for a new file rather than for a refresh. */
  boolean needsFullWrite() {
    return fullWrite;
  }
}
