package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.QueryTotals;
import dev.weir.crds.query.StructuredQuery;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StructuredQuery} on the result of a query cell. It names no source, so that renaming the
 * cell changes only {@link CellChart#query}.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CellQuery(
    @Size(max = 20)
        @JsonPropertyDescription("Columns to group by. They are the first columns of the result.")
        List<QueryDimension> dimensions,
    @Size(max = 20) @JsonPropertyDescription("Values to compute for each group.")
        List<QueryMeasure> measures,
    @Size(max = 50) @JsonPropertyDescription("Conditions on the rows or on the groups.")
        List<QueryFilter> filters,
    @Size(max = 20)
        @JsonPropertyDescription("Order of the result. Defaults to the dimensions, ascending.")
        List<QuerySort> sort,
    @Min(1) @Max(1000000) @JsonPropertyDescription("Maximum number of result rows.")
        @Nullable Integer limit,
    @JsonPropertyDescription("Adds subtotals and totals.") @Nullable QueryTotals totals,
    @JsonPropertyDescription(
            "Whether to return one row for each row of the cell. The dimensions are then the"
                + " columns; without dimensions, all columns are returned.")
        @Nullable Boolean ungrouped) {

  public CellQuery {
    dimensions = SpecDefaults.copyOf(dimensions);
    measures = SpecDefaults.copyOf(measures);
    filters = SpecDefaults.copyOf(filters);
    sort = SpecDefaults.copyOf(sort);
  }

  /** Returns this query with the name of its source. */
  public StructuredQuery on(String source) {
    return new StructuredQuery(
        source, null, dimensions, measures, filters, sort, limit, totals, ungrouped);
  }
}
