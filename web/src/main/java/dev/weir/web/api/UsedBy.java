package dev.weir.web.api;

import dev.weir.database.ContentKind;

/**
 * A dashboard or notebook that reads a table.
 *
 * @param slug identifier used in URLs
 */
public record UsedBy(ContentKind kind, String slug, String title) {}
