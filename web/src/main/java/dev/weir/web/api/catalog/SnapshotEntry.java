package dev.weir.web.api.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a table. Each count is null if the writer did not record it, and row counts are
 * also null if a row filter applies.
 *
 * @param id the snapshot ID, as a string because it exceeds JavaScript's integer range
 * @param parentId null for the first snapshot
 * @param operation {@code append}, {@code overwrite}, {@code delete} or {@code replace}
 * @param current whether this is the snapshot that queries read
 */
public record SnapshotEntry(
    String id,
    @Nullable String parentId,
    long committedEpochMillis,
    String operation,
    @Nullable Long addedRows,
    @Nullable Long deletedRows,
    @Nullable Long totalRows,
    @Nullable Long addedFiles,
    @Nullable Long totalFiles,
    boolean current) {}
