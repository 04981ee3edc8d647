package dev.weir.web.api.report;

import org.jspecify.annotations.Nullable;

/**
 * The current values of a numeric column of a chart.
 *
 * @param lowest the lowest finite value; null if there is none
 * @param highest the highest finite value; null if there is none
 */
public record ChartValueRange(String column, @Nullable Double lowest, @Nullable Double highest) {}
