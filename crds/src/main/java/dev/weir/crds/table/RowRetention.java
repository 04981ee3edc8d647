package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A policy that deletes rows by age. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RowRetention(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Date or timestamp column that determines a row's age.")
        String column,
    @Required
        @Min(1)
        @Max(36500)
        @JsonPropertyDescription("Age in days after which a row is deleted.")
        int days) {}
