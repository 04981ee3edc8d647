package dev.weir.engine.cache.hot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What statements have paid for not finding columns of one snapshot hot, and whether it is time to
 * make them hot: when they have paid as much as that takes. For one column this costs at most twice
 * of what knowing the future would (the ski-rental rule: Karlin and others, "Competitive snoopy
 * caching", 1988). What was paid counts half after an hour. Not thread-safe.
 */
final class HotWish {
  private static final double HALF_LIFE_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Columns that are nearly due come along: another file for them would cost more. */
  private static final double NEARLY = 0.5;

  private final Map<Integer, Double> paid = new HashMap<>();
  private double paidForTable;
  private boolean alone;
  private long lastNanos;

  HotWish(long nowNanos) {
    this.lastNanos = nowNanos;
  }

  /**
   * A statement has read columns the other way.
   *
   * @param rows that it read
   * @param checked those of them in files with deleted rows, which what is hot does not have
   * @param costs of every column of the table
   */
  void missed(
      Set<Integer> columns,
      long rows,
      long checked,
      Map<Integer, HotCosts.Column> costs,
      long nowNanos) {
    double left = Math.pow(0.5, (nowNanos - lastNanos) / HALF_LIFE_NANOS);
    lastNanos = nowNanos;
    // A column may be dropped without another snapshot.
    paid.keySet().retainAll(costs.keySet());
    paid.replaceAll((column, nanos) -> nanos * left);
    paidForTable = paidForTable * left + HotCosts.TABLE_SAVED;
    for (int column : columns) {
      double check = checked * HotCosts.ROW_CHECKED / columns.size();
      paid.merge(column, rows * costs.get(column).saved() + check, Double::sum);
    }
  }

  /** Columns that are worth being written soon, whatever else is. */
  Set<Integer> nearlyDue(long rows, Map<Integer, HotCosts.Column> costs) {
    Set<Integer> columns = new HashSet<>();
    paid.forEach(
        (column, nanos) -> {
          if (nanos >= NEARLY * rows * costs.get(column).fill()) {
            columns.add(column);
          }
        });
    return columns;
  }

  /**
   * Whether enough was paid for a file with those columns.
   *
   * @param rows that are to be written
   * @param extra nanoseconds that it takes besides
   */
  boolean isDue(
      Set<Integer> columns, long rows, Map<Integer, HotCosts.Column> costs, double extra) {
    double gain = paidForTable;
    double cost = HotCosts.TABLE_FILL + extra;
    for (int column : columns) {
      gain += paid.getOrDefault(column, 0.0);
      cost += rows * costs.get(column).fill();
    }
    return gain >= cost;
  }

  /** There is no earlier snapshot that data files were only added to. */
  void standAlone() {
    alone = true;
  }

  /** Whether it has to be written from all data files. */
  boolean isAlone() {
    return alone;
  }
}
