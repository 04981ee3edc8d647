package dev.weir.web.api.dashboard;

import dev.weir.crds.query.Grain;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A result column that holds the values of a table's column, or their periods or bins.
 *
 * @param grain the period or cycle, as in a structured query; null for other columns
 * @param binWidth the width of the bins; null for other columns
 */
public record MarkColumn(
    String name,
    @Schema(implementation = String.class) @Nullable Grain grain,
    @Nullable Double binWidth) {}
