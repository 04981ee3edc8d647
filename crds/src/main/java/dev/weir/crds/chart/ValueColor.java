package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The color of the marks that represent one value of a dimension. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ValueColor(
    @Required
        @Size(min = 1, max = 1000)
        @JsonPropertyDescription("The value as the chart labels it, such as `Texas` or `2024`.")
        String value,
    @Required @Pattern(ChartDisplay.COLOR) @JsonPropertyDescription(ChartDisplay.COLOR_DESCRIPTION)
        String color) {}
