package dev.weir.web.api.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A connection, without its credentials.
 *
 * @param name the first part of its tables' names
 * @param secret the name of the secret with its credentials; null if it has none
 * @param editable whether Weir stores its credentials; false if a resource or a SQL statement
 *     defines it
 */
public record ConnectionResponse(
    String name, ConnectionProperties settings, @Nullable String secret, boolean editable) {}
