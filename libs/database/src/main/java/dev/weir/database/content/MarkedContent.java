package dev.weir.database.content;

import dev.weir.database.identity.ContentKind;

/**
 * An object that a user starred or visited.
 *
 * @param kind the kind of object
 * @param slug the object's name in URL paths
 * @param epochMillis when it was starred or last visited
 */
public record MarkedContent(ContentKind kind, String slug, long epochMillis) {}
