package dev.weir.database.activity;

import dev.weir.contracts.query.ClusterQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the statements that match a {@link HistoryFilter}.
 *
 * @param totals the sums over all matching statements, not only those of this page
 * @param completeSinceEpochMillis the time before which statements of the requested range may have
 *     been deleted by the retention limit; null if the range is complete
 */
public record HistoryPage(
    List<ClusterQuery> queries, HistoryTotals totals, @Nullable Long completeSinceEpochMillis) {
  /** The order of statements, always descending. */
  public enum Order {
    SUBMITTED,
    DURATION,
    CPU
  }
}
