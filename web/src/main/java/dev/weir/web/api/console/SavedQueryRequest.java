package dev.weir.web.api.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to create or update a saved query.
 *
 * @param sql one or more statements
 * @param shared whether all users can find and open the query
 * @param parameters the inputs of the named parameters; null for none
 */
public record SavedQueryRequest(
    String title, String sql, boolean shared, @Nullable List<ConsoleParameter> parameters) {}
