package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/**
 * The position and size of a chart in a 12-column grid. Each grid row is 8 pixels high, not
 * counting the gap between rows.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.x + self.w <= 12",
    message = "x + w must be at most 12, the number of grid columns")
public record LayoutItem(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the chart.")
        String chart,
    @Required @Min(0) @Max(11) @JsonPropertyDescription("Leftmost grid column, from 0 to 11.")
        int x,
    @Required @Min(0) @Max(10000) @JsonPropertyDescription("Topmost grid row, starting at 0.")
        int y,
    @Required
        @Min(1)
        @Max(12)
        @JsonPropertyDescription("Width in grid columns, of which there are 12.")
        int w,
    @Required @Min(1) @Max(1000) @JsonPropertyDescription("Height in grid rows.") int h) {}
