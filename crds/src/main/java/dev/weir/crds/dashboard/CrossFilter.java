package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Makes a click on a chart's mark set a filter of the dashboard. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CrossFilter(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the dashboard filter to set.")
        String filter,
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Column of the chart's result that provides the filter value.")
        String field) {}
