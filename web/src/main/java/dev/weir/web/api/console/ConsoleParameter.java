package dev.weir.web.api.console;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The input of a named parameter in the SQL console.
 *
 * @param name the name without {@code $}
 * @param type how the console sends the value
 * @param value the value as entered
 */
public record ConsoleParameter(
    String name,
    @Schema(enumeration = {"Text", "Number", "Date", "Boolean", "Null"}) String type,
    String value) {}
