package dev.weir.web.api;

/**
 * A request to create or update a saved query.
 *
 * @param sql one or more statements
 * @param shared whether all users can find and open the query
 */
public record SavedQueryRequest(String title, String sql, boolean shared) {}
