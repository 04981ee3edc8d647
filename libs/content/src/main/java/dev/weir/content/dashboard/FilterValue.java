package dev.weir.content.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The selected value of a dashboard filter.
 *
 * @param values for a Values filter, the values to match; null or empty for no restriction
 * @param min inclusive lower bound for Range and DateRange; null if unbounded
 * @param max inclusive upper bound for Range and DateRange; null if unbounded
 */
public record FilterValue(
    @Nullable List<@Nullable Object> values, @Nullable Object min, @Nullable Object max) {}
