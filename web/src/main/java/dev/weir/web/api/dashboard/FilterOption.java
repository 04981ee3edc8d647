package dev.weir.web.api.dashboard;

import org.jspecify.annotations.Nullable;

/**
 * A selectable value of a dashboard filter.
 *
 * @param value the value in the string form that the filter accepts; null for SQL NULL
 * @param count number of rows with this value
 */
public record FilterOption(@Nullable String value, long count) {}
