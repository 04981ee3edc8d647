package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** An equality condition of a join. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record JoinKey(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Field on the many side: a column of the base table, `JOIN.COLUMN` of an earlier"
                + " join, or a calculated column.")
        String field,
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Column of the joined table.")
        String column) {}
