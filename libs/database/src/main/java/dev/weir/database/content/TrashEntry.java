package dev.weir.database.content;

import dev.weir.database.identity.ContentKey;

/**
 * A deleted object that can be restored.
 *
 * @param id unique within the tenant; several entries can have the same {@code key}
 * @param key the object's key before it was deleted
 * @param ownerId the object's owner
 * @param deletedById the user who deleted it
 */
public record TrashEntry(
    String id,
    ContentKey key,
    String title,
    String ownerId,
    String deletedById,
    long deletedEpochMillis) {}
