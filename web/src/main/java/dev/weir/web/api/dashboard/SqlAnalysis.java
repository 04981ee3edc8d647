package dev.weir.web.api.dashboard;

import dev.weir.crds.query.StructuredQuery;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The drill-downs that a chart with hand-written SQL supports.
 *
 * @param query the structured query to drill into; null if the rows of a mark are not known. It has
 *     no measures if {@code marks.noQuery} is set
 */
public record SqlAnalysis(
    ChartMarks marks,
    @Schema(ref = "#/components/schemas/StructuredQuery") @Nullable StructuredQuery query) {}
