package dev.weir.contracts.query;

import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a table that a query read.
 *
 * @param name {@code namespace.table}
 * @param snapshotId the ID as a string, because clients that parse numbers as doubles would lose
 *     precision; null if the table has no snapshot
 * @param committedEpochMillis commit time of the snapshot; null if the table has no snapshot
 */
public record PinnedTable(
    String name, @Nullable String snapshotId, @Nullable Long committedEpochMillis) {}
