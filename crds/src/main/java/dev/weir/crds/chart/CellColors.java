package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The conditional colors of one column of a table, or of one measure of a pivot table. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CellColors(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "A column of a Table, or a column in `encoding.value` or `encoding.values` of a "
                + "PivotTable.")
        String column,
    @Size(max = 10)
        @JsonPropertyDescription("Rules for the color of a cell. The first that matches applies.")
        List<ColorRule> rules,
    @JsonPropertyDescription(
            "Colors the cells that match no rule by their number: Sequential from the lowest to "
                + "the highest, Diverging on both sides of zero.")
        @Nullable Scale scale) {

  public CellColors {
    rules = SpecDefaults.copyOf(rules);
  }

  /** A mapping of numbers to shades. */
  public enum Scale {
    @JsonProperty("Sequential")
    SEQUENTIAL,
    @JsonProperty("Diverging")
    DIVERGING
  }
}
