package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A query that several charts may share. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NamedQuery(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the query, unique within the dashboard.")
        String name,
    @Required
        @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "A single SELECT statement. It needs no placeholders for filters, which are"
                + " applied to the tables that it reads.")
        String sql) {}
