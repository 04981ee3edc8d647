package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the subtotals and totals of a pivot table to a result. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QueryTotals(
    @Size(max = 20)
        @JsonPropertyDescription(
            "Names of the dimensions that form the columns of a pivot table. All other"
                + " dimensions form its rows.")
        List<@Size(min = 1, max = Patterns.IDENTIFIER_MAX) String> columns,
    @JsonPropertyDescription(
            "Whether to add a subtotal for each level of nested dimensions. Defaults to" + " true.")
        @Nullable Boolean subtotals) {

  public QueryTotals {
    columns = SpecDefaults.copyOf(columns);
  }
}
