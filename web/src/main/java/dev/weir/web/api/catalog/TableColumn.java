package dev.weir.web.api.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table column with statistics from the snapshot's metadata.
 *
 * @param id Iceberg field ID; 0 for a view
 * @param type SQL type
 * @param key whether the column is part of the primary key
 * @param doc description; null if not set
 * @param docManaged whether a Table resource sets the description and would revert edits
 * @param tags search tags
 * @param min lower bound from the data files as a string, possibly truncated; null if unknown or
 *     masked
 * @param max upper bound, in the same form as {@code min}
 * @param nullCount number of NULL values; null if unknown
 * @param bytes compressed size across all data files; null if unknown
 */
public record TableColumn(
    int id,
    String name,
    String type,
    boolean nullable,
    boolean key,
    @Nullable String doc,
    boolean docManaged,
    List<String> tags,
    @Nullable String min,
    @Nullable String max,
    @Nullable Long nullCount,
    @Nullable Long bytes) {}
