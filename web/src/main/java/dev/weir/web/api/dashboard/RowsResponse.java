package dev.weir.web.api.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.content.query.CompiledQuery.ComparedRange;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a chart or table sample. The server writes this JSON directly; the record only
 * defines its schema.
 *
 * @param rows values in column order. All decimals are strings, and so are integers beyond 2^53.
 *     Dates and timestamps are ISO 8601 strings
 * @param truncated whether there are more rows than the limit
 * @param totalRows total row count of a truncated chart; null if complete or not counted
 * @param stats execution statistics
 * @param queryId the query's ID in the history
 * @param freshness the age of the data
 * @param ignoredFilters the filters with a value whose fields the chart's query does not read;
 *     omitted if there are none
 * @param ignoredCrossFilters the charts whose cross-filters did not apply to this chart, or applied
 *     only in part; omitted if there are none
 * @param notices caveats to show with the chart; omitted if there are none
 * @param comparedRanges the date ranges that the chart compares; omitted if there are none
 * @param ambiguousTables the filtered tables that need an entry in the chart's {@code filterJoins};
 *     omitted if there are none
 * @param joinFilters the filters that restricted a join's rows or only some roles of a table, so
 *     that the same SQL over the filtered table has another result; omitted if there are none
 */
public record RowsResponse(
    List<ResultColumn> columns,
    @Schema(type = SchemaType.ARRAY, description = "Arrays of values in column order.")
        List<List<@Nullable Object>> rows,
    boolean truncated,
    @Nullable Long totalRows,
    QueryStats stats,
    String queryId,
    Freshness freshness,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> ignoredFilters,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> ignoredCrossFilters,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> notices,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ComparedRange> comparedRanges,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> ambiguousTables,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> joinFilters) {}
