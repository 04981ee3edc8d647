package dev.weir.web.api.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tab of the SQL console.
 *
 * @param id unique among its owner's tabs
 * @param name the tab label
 * @param sql the editor content
 * @param savedQuery ID of the saved query from which the tab was opened, or null
 * @param parameters the inputs of the named parameters
 */
public record ConsoleTab(
    String id,
    String name,
    String sql,
    @Nullable String savedQuery,
    List<ConsoleParameter> parameters) {}
