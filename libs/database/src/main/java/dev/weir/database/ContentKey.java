package dev.weir.database;

/**
 * What names a stored object.
 *
 * @param tenant whose it is
 * @param kind dashboard or notebook
 * @param slug its name in paths
 */
public record ContentKey(String tenant, ContentKind kind, String slug) {}
