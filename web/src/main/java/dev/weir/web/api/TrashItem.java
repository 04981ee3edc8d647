package dev.weir.web.api;

import dev.weir.database.ContentKind;

/**
 * An object in the trash.
 *
 * @param id identifies the item within the trash
 * @param slug the object's identifier before it was deleted
 * @param expiresEpochMillis when it will be deleted permanently
 */
public record TrashItem(
    String id,
    ContentKind kind,
    String slug,
    String title,
    String owner,
    String deletedBy,
    long deletedEpochMillis,
    long expiresEpochMillis) {}
