package dev.weir.web.api.dashboard;

import dev.weir.crds.chart.ValueFormat;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of a structured query.
 *
 * @param sql the statement without dashboard filters; null for guests, and if there is a problem
 * @param formats default display formats by result column
 * @param problem the reason why the query cannot be compiled, such as a deleted model
 */
public record CompiledChart(
    @Nullable String sql,
    @Schema(ref = "#/components/schemas/ColumnFormats") Map<String, ValueFormat> formats,
    @Nullable String problem) {}
