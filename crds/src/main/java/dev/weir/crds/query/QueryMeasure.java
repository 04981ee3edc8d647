package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A value that a structured query computes for each group. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QueryMeasure(
    @JsonPropertyDescription("Aggregate function. Mutually exclusive with `measure`.")
        @Nullable Aggregate aggregate,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Field to aggregate. Without it, Count counts rows.")
        @Nullable String field,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a measure of the model.")
        @Nullable String measure,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of the result column. Defaults to `measure`, or to the aggregate and"
                + " field, as in `sum_amount`.")
        @Nullable String name,
    @JsonPropertyDescription(
            "Shows the measure as a share of the total, as a running total, as a moving average,"
                + " or compared with an earlier period. Without a dimension by period, a comparison"
                + " reads the range before the query's date range.")
        @Nullable Calculation calculation,
    @Size(max = 20)
        @JsonPropertyDescription(
            "For Share, the names of the dimensions whose groups are each 100%. Defaults to"
                + " the whole result.")
        List<@Size(min = 1, max = Patterns.IDENTIFIER_MAX) String> within,
    @Min(1)
        @Max(1000)
        @JsonPropertyDescription(
            "For a comparison, the number of periods or ranges to go back; defaults to 1. For"
                + " MovingAverage, the number of periods to average; defaults to 3.")
        @Nullable Integer periods) {

  public QueryMeasure {
    within = SpecDefaults.copyOf(within);
  }

  /** Returns the name of the result column. */
  public String columnName() {
    if (name != null) {
      return name;
    }
    if (aggregate == null) {
      return Objects.requireNonNullElse(measure, "");
    }
    return aggregate.name().toLowerCase(Locale.ROOT) + (field == null ? "" : "_" + field);
  }

  /** Returns the underlying measure, under the same name. */
  public QueryMeasure withoutCalculation() {
    return new QueryMeasure(aggregate, field, measure, name, null, List.of(), null);
  }
}
