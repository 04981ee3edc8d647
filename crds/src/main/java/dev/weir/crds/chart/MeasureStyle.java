package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The display options of one measure of a chart. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record MeasureStyle(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "A column in `encoding.y`, or in `encoding.value` or `encoding.values` of a "
                + "PivotTable.")
        String column,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription(
            "Name of the measure in legends, tooltips and headers. Defaults to a label derived from its definition or name.")
        @Nullable String title,
    @JsonPropertyDescription("Display format of the measure. Defaults to the chart's `format`.")
        @Nullable ValueFormat format,
    @Pattern(ChartDisplay.COLOR) @JsonPropertyDescription(ChartDisplay.COLOR_DESCRIPTION)
        @Nullable String color,
    @JsonPropertyDescription(
            "Whether the measure is shown as bars or as a line. Defaults to the chart's type.")
        @Nullable Mark mark,
    @JsonPropertyDescription("The axis of the measure. Defaults to Primary.") @Nullable Axis axis) {

  /** The shape that represents a measure. */
  public enum Mark {
    @JsonProperty("Bar")
    BAR,
    @JsonProperty("Line")
    LINE
  }

  /** A value axis of a chart. The secondary axis is on the right. */
  public enum Axis {
    @JsonProperty("Primary")
    PRIMARY,
    @JsonProperty("Secondary")
    SECONDARY
  }
}
