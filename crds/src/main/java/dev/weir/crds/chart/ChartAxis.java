package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The title and range of a chart's axis. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChartAxis(
    @Size(max = Patterns.TITLE_MAX) @JsonPropertyDescription("Title of the axis.")
        @Nullable String title,
    @JsonPropertyDescription(
            "Lower end of the axis; a fraction for percentages. The chart reports values outside "
                + "the range.")
        @Nullable Double min,
    @JsonPropertyDescription("Upper end of the axis; a fraction for percentages.")
        @Nullable Double max) {

  /** Returns whether either end of the axis is fixed. */
  public boolean hasRange() {
    return min != null || max != null;
  }
}
