package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A condition on the cells of a column, and the color of the cells that meet it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ColorRule(
    @Required @JsonPropertyDescription("Comparison of the cell with `value` or `text`.")
        Operator operator,
    @JsonPropertyDescription(
            "The threshold for a numeric column; a fraction for percentages. Mutually exclusive "
                + "with `text`.")
        @Nullable Double value,
    @Size(min = 1, max = 1000)
        @JsonPropertyDescription(
            "For Equal, the value of a string or boolean column. The comparison ignores case.")
        @Nullable String text,
    @Required @JsonPropertyDescription("Color of the cell, which adapts to the theme.")
        Color color) {

  /** A comparison of a cell. NULL meets none. */
  public enum Operator {
    @JsonProperty("LessThan")
    LESS_THAN,
    @JsonProperty("AtMost")
    AT_MOST,
    @JsonProperty("Equal")
    EQUAL,
    @JsonProperty("AtLeast")
    AT_LEAST,
    @JsonProperty("GreaterThan")
    GREATER_THAN
  }

  /** A pair of background and text color with sufficient contrast in both themes. */
  public enum Color {
    @JsonProperty("Green")
    GREEN,
    @JsonProperty("Amber")
    AMBER,
    @JsonProperty("Red")
    RED,
    @JsonProperty("Blue")
    BLUE,
    @JsonProperty("Gray")
    GRAY
  }
}
