package dev.weir.web.api.content;

import dev.weir.database.identity.ContentKind;
import org.jspecify.annotations.Nullable;

/**
 * An object in the trash.
 *
 * @param id identifies the item within the trash
 * @param slug the object's identifier before it was deleted
 * @param expiresEpochMillis when it will be deleted permanently
 * @param warning names the reports that depend on the object; only in the response to its deletion
 */
public record TrashItem(
    String id,
    ContentKind kind,
    String slug,
    String title,
    String owner,
    String deletedBy,
    long deletedEpochMillis,
    long expiresEpochMillis,
    @Nullable String warning) {
  public TrashItem withWarning(@Nullable String replacement) {
    return new TrashItem(
        id,
        kind,
        slug,
        title,
        owner,
        deletedBy,
        deletedEpochMillis,
        expiresEpochMillis,
        replacement);
  }
}
