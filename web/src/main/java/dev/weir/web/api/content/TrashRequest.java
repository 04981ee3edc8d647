package dev.weir.web.api.content;

import dev.weir.database.identity.ContentKind;

/**
 * The object to move to the trash.
 *
 * @param slug identifier used in URLs; the ID of a saved query
 */
public record TrashRequest(ContentKind kind, String slug) {}
