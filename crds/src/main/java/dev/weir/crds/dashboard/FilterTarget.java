package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A table's column or a model's field that a filter applies to, in every query that reads it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.table) != has(self.model)",
    message = "exactly one of table and model must be given")
public record FilterTarget(
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Table name: `namespace.table`, or `table` in the dashboard's SQL namespace.")
        @Nullable String table,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of a Model that a chart of the dashboard uses. Mutually exclusive with `table`.")
        @Nullable String model,
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of the table's column or the model's field to filter on.")
        String column) {}
