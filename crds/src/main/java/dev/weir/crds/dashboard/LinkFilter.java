package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The source of the value that a link gives to one filter of its target. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinkFilter(
    @Required
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of a filter of the target dashboard.")
        String filter,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Column of the chart's result whose value in the clicked mark sets the filter.")
        @Nullable String field,
    @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of a filter of this dashboard whose current value sets the filter. Mutually "
                + "exclusive with `field`.")
        @Nullable String fromFilter) {}
