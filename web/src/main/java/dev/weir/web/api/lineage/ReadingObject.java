package dev.weir.web.api.lineage;

import org.jspecify.annotations.Nullable;

/**
 * A saved object that reads a table when it is opened or run.
 *
 * @param slug identifier used in URLs; the ID for a saved query
 * @param reads number of reads in the reporting period; null for a saved query, whose runs are
 *     attributed to the user
 * @param lastEpochMillis time of the last read; null if there was none
 */
public record ReadingObject(
    ReaderKind kind,
    String slug,
    String title,
    @Nullable Long reads,
    @Nullable Long lastEpochMillis) {}
