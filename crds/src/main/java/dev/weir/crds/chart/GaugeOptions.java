package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The target and shape of a chart of type Gauge. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GaugeOptions(
    @JsonPropertyDescription(
            "The target, greater than zero; a fraction for percentages. Mutually exclusive with "
                + "`encoding.compare`, which names a column with the target.")
        @Nullable Double target,
    @JsonPropertyDescription(
            "Whether the progress is shown as an arc or as a bar. Defaults to Arc. With "
                + "`encoding.x`, each row is a bar.")
        @Nullable Shape shape) {

  /** The shape that the progress fills. */
  public enum Shape {
    @JsonProperty("Arc")
    ARC,
    @JsonProperty("Bar")
    BAR
  }
}
