package dev.weir.web.api.content;

import dev.weir.database.identity.ContentKind;

/**
 * An object that was restored from the trash.
 *
 * @param slug identifier used in URLs
 * @param renamed whether the object has a new slug because its former slug was taken
 */
public record RestoredObject(ContentKind kind, String slug, String title, boolean renamed) {}
