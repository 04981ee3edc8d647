package dev.weir.web.api;

import dev.weir.database.ContentKind;

/**
 * The object to move to the trash.
 *
 * @param slug identifier used in URLs; the ID of a saved query
 */
public record TrashRequest(ContentKind kind, String slug) {}
