package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A query on a table or model that the server compiles to SQL. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.table) != has(self.model)",
    message = "exactly one of table and model must be given")
public record StructuredQuery(
    @Size(min = 1, max = 511)
        @JsonPropertyDescription(
            "Table or view, as `NAMESPACE.TABLE` or `TABLE`, without quotes. Mutually"
                + " exclusive with `model`.")
        @Nullable String table,
    @Size(min = 1, max = 317)
        @JsonPropertyDescription(
            "Name of a Model in the dashboard's namespace, or else in `default`;"
                + " `NAMESPACE~NAME` for any other.")
        @Nullable String model,
    @Size(max = 20)
        @JsonPropertyDescription("Fields to group by. They are the first columns of the result.")
        List<QueryDimension> dimensions,
    @Size(max = 20) @JsonPropertyDescription("Values to compute for each group.")
        List<QueryMeasure> measures,
    @Size(max = 50)
        @JsonPropertyDescription(
            "Conditions that must all hold. Of those with the same `group`, one must hold.")
        List<QueryFilter> filters,
    @Size(max = 20)
        @JsonPropertyDescription("Order of the result. Defaults to the dimensions, ascending.")
        List<QuerySort> sort,
    @Min(1) @Max(1000000) @JsonPropertyDescription("Maximum number of result rows.")
        @Nullable Integer limit,
    @JsonPropertyDescription("Adds subtotals and totals.") @Nullable QueryTotals totals,
    @JsonPropertyDescription(
            "Whether to return one row for each source row. The dimensions are then the"
                + " columns; without dimensions, all columns are returned.")
        @Nullable Boolean ungrouped) {

  public StructuredQuery {
    dimensions = SpecDefaults.copyOf(dimensions);
    measures = SpecDefaults.copyOf(measures);
    filters = SpecDefaults.copyOf(filters);
    sort = SpecDefaults.copyOf(sort);
  }

  /** Returns a query on the same source with only these components. */
  public StructuredQuery select(
      List<QueryDimension> groups, List<QueryMeasure> values, List<QueryFilter> conditions) {
    return new StructuredQuery(
        table, model, groups, values, conditions, List.of(), null, null, null);
  }

  /** Returns a copy with additional filters. */
  public StructuredQuery withFilters(List<QueryFilter> added) {
    List<QueryFilter> all = Stream.concat(filters.stream(), added.stream()).distinct().toList();
    return new StructuredQuery(
        table, model, dimensions, measures, all, sort, limit, totals, ungrouped);
  }

  /** Returns a copy with another order and limit. */
  public StructuredQuery withOrder(List<QuerySort> keys, @Nullable Integer rowsMax) {
    return new StructuredQuery(
        table, model, dimensions, measures, filters, keys, rowsMax, totals, ungrouped);
  }

  /** Returns the filters on fields, without those on measures. */
  public List<QueryFilter> fieldFilters() {
    return filters.stream().filter(filter -> filter.field() != null).toList();
  }

  /** Returns whether the result has one row for each source row. */
  public boolean listsRows() {
    return Boolean.TRUE.equals(ungrouped);
  }
}
