package dev.weir.web.api.dashboard;

import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.query.StructuredQuery;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The query of a drill-down, with the dashboard's filters and the marks as its own filters.
 *
 * @param formats default display formats by result column
 * @param omittedFilters the columns, as {@code namespace.table.column}, whose filters the query
 *     lacks because it reads their tables through a view
 */
public record DrillResponse(
    @Schema(ref = "#/components/schemas/StructuredQuery") StructuredQuery query,
    String sql,
    @Schema(ref = "#/components/schemas/ColumnFormats") Map<String, ValueFormat> formats,
    List<String> omittedFilters) {}
