package dev.weir.web.api.home;

import dev.weir.database.identity.ContentKind;
import org.jspecify.annotations.Nullable;

/**
 * An entry in one of the home page's lists.
 *
 * @param slug identifier used in URLs; {@code namespace.table} for a table
 * @param updatedEpochMillis time of the last change; null for tables
 * @param visitedEpochMillis when the caller last opened the object; null if never
 * @param state whether the object is working
 * @param owner the user who created the object; null for tables
 */
public record ContentItem(
    ContentKind kind,
    String slug,
    String title,
    @Nullable Long updatedEpochMillis,
    @Nullable Long visitedEpochMillis,
    ContentState state,
    @Nullable String owner) {}
