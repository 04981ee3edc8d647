package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A field that is computed for each row. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CalculatedColumn(
    @Required
        @Pattern(Patterns.FIELD_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the field.")
        String name,
    @Required
        @Size(min = 1, max = 10000)
        @JsonPropertyDescription(
            "One SQL expression over columns of the base table, `JOIN.COLUMN` and earlier"
                + " calculated columns.")
        String expression,
    @Size(max = 2000) @JsonPropertyDescription("Description of the column.")
        @Nullable String description) {}
