package dev.weir.web.api.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The distribution of a column's values, as the caller may read them.
 *
 * @param type the SQL type, after any column mask
 * @param distinct number of distinct values other than NULL; null for nested and binary types
 * @param min the smallest value as a string; null if there is none or {@code distinct} is null
 * @param sampled whether {@code distinct} is an estimate, and {@code top} and {@code histogram}
 *     describe a random sample. All other values are exact
 * @param profiledValues number of values other than NULL that {@code top} and {@code histogram}
 *     were computed from
 * @param top the most frequent values, most frequent first
 * @param histogram consecutive bins of the finite numbers, dates or timestamps; otherwise empty
 */
public record ColumnProfileResponse(
    String column,
    String type,
    long rows,
    long nulls,
    @Nullable Long distinct,
    @Nullable String min,
    @Nullable String max,
    boolean sampled,
    long profiledValues,
    List<FrequentValue> top,
    List<ValueBin> histogram) {
  /** A value and its number of rows. Here and in the bounds, "…" marks an abbreviated value. */
  public record FrequentValue(String value, long count) {}

  /**
   * The number of values from {@code from}, inclusive, to {@code to}, exclusive. Dates and
   * timestamps are in epoch milliseconds.
   */
  public record ValueBin(double from, double to, long count) {}
}
