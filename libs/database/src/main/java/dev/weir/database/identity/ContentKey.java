package dev.weir.database.identity;

/**
 * The key of a stored object.
 *
 * @param tenant the owning tenant
 * @param kind the kind of object, such as dashboard or notebook
 * @param slug the object's name in URL paths
 */
public record ContentKey(String tenant, ContentKind kind, String slug) {}
