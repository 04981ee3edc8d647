package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The author's choice of how filters apply to a table that a chart joins. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FilterJoin(
    @Required @Size(min = 1, max = 511) @JsonPropertyDescription("The joined table.")
        String table) {}
