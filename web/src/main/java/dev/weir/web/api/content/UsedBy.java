package dev.weir.web.api.content;

import dev.weir.database.identity.ContentKind;

/**
 * A dashboard or notebook that reads a table.
 *
 * @param slug identifier used in URLs
 */
public record UsedBy(ContentKind kind, String slug, String title) {}
