package dev.weir.web.api.catalog;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A data file of a snapshot.
 *
 * @param path full path
 * @param rows record count; null if a row filter applies
 * @param bytes file size
 * @param rowGroups number of row groups; null if the manifest does not record it
 * @param min lower bound of each primary key column, as a string
 * @param max upper bound of each primary key column, as a string
 */
public record FileEntry(
    String path,
    @Nullable Long rows,
    long bytes,
    @Nullable Integer rowGroups,
    Map<String, String> min,
    Map<String, String> max) {}
