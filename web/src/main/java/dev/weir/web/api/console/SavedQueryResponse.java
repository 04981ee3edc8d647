package dev.weir.web.api.console;

import java.util.List;

/**
 * A saved query of the SQL console.
 *
 * @param id identifier used in URLs
 * @param sql one or more statements
 * @param parameters the inputs of the named parameters
 * @param shared whether all users can find and open the query; otherwise only its owner and the
 *     users and roles that it is shared with can
 * @param owner the user who first saved the query
 * @param editable whether the caller may change the query
 */
public record SavedQueryResponse(
    String id,
    String title,
    String sql,
    List<ConsoleParameter> parameters,
    boolean shared,
    String owner,
    boolean editable,
    long updatedEpochMillis) {}
