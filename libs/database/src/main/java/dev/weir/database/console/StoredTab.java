package dev.weir.database.console;

import org.jspecify.annotations.Nullable;

/**
 * A tab in a user's SQL console.
 *
 * @param id unique among the owner's tabs
 * @param title the display title
 * @param statement the editor's contents
 * @param parameters the inputs of its named parameters as JSON; null if there are none
 * @param savedQuery ID of the saved query that the tab was opened from; may be null
 * @param openedEpochMillis when the tab was opened, which determines the tab order
 */
public record StoredTab(
    String id,
    String title,
    String statement,
    @Nullable String parameters,
    @Nullable String savedQuery,
    long openedEpochMillis) {}
