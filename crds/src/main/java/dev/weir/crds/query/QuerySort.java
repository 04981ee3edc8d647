package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A sort key of a structured query. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QuerySort(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a dimension or measure.")
        String by,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of a measure. Sorts the dimension's values by this measure over all other"
                + " dimensions.")
        @Nullable String total,
    @JsonPropertyDescription("Whether the order is descending. Defaults to false.")
        @Nullable Boolean descending) {}
