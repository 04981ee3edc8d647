package dev.weir.web.api.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to save a SQL console tab.
 *
 * @param name the tab label
 * @param sql the editor content
 * @param savedQuery ID of the saved query from which the tab was opened, or null
 * @param parameters the inputs of the named parameters; null for none
 */
public record ConsoleTabRequest(
    String name,
    String sql,
    @Nullable String savedQuery,
    @Nullable List<ConsoleParameter> parameters) {}
