package dev.weir.database;

import org.jspecify.annotations.Nullable;

/**
 * A tab of somebody's console.
 *
 * @param id unique among the tabs of its owner
 * @param title for people
 * @param statement what is written in it
 * @param savedQuery id of the saved query that it was opened from; null: none
 * @param openedEpochMillis orders the tabs
 */
public record StoredTab(
    String id,
    String title,
    String statement,
    @Nullable String savedQuery,
    long openedEpochMillis) {}
