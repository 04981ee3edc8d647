package dev.weir.engine.write.file;

import org.jspecify.annotations.Nullable;

/**
 * The statistics of one field in a data file. Immutable.
 *
 * @param bytes the compressed size
 * @param values the number of values, including nulls
 * @param nulls the number of nulls
 * @param nans the number of NaNs; 0 for types without NaN
 * @param lower the minimum in Iceberg's representation, excluding NaN; null if there is none
 * @param upper the maximum; null if there is none
 */
public record FieldStatistics(
    long bytes,
    long values,
    long nulls,
    long nans,
    @Nullable Object lower,
    @Nullable Object upper) {

  FieldStatistics withBounds(@Nullable Object newLower, @Nullable Object newUpper) {
    return new FieldStatistics(bytes, values, nulls, nans, newLower, newUpper);
  }
}
