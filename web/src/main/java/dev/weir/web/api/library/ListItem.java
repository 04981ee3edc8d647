package dev.weir.web.api.library;

import dev.weir.database.identity.ContentKind;
import org.jspecify.annotations.Nullable;

/**
 * An object in a list.
 *
 * @param slug identifier used in URLs; {@code namespace.table} for a table
 * @param owner the user who created the object; null for a table
 */
public record ListItem(ContentKind kind, String slug, String title, @Nullable String owner) {}
