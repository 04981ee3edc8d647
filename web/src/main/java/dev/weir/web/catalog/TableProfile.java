package dev.weir.web.catalog;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Column statistics of one snapshot, aggregated from its manifests.
 *
 * @param columns statistics by field ID; empty if the table has too many files to aggregate
 */
record TableProfile(Map<Integer, ColumnProfile> columns) {
  static final TableProfile EMPTY = new TableProfile(Map.of());

  /**
   * Statistics of one column. Each value is null if any data file lacks it.
   *
   * @param min lower bound in Iceberg's internal representation
   * @param max upper bound in Iceberg's internal representation
   * @param bytes compressed size
   */
  record ColumnProfile(
      @Nullable Object min, @Nullable Object max, @Nullable Long nullCount, @Nullable Long bytes) {}
}
