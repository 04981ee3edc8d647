package dev.weir.web.api.notebook;

import java.util.List;

/**
 * The query of a notebook cell in a form that runs without the notebook.
 *
 * @param sql the query, with the cells that it reads and with literals in place of parameters
 * @param parameters names of the parameters whose values it contains
 * @param timeZone the session time zone in which the notebook runs it
 */
public record StandaloneStatement(String sql, List<String> parameters, String timeZone) {}
