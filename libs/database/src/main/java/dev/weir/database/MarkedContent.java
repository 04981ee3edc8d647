package dev.weir.database;

/**
 * An object that a principal starred or visited.
 *
 * @param kind what it is
 * @param slug its name in paths
 * @param epochMillis when
 */
public record MarkedContent(ContentKind kind, String slug, long epochMillis) {}
