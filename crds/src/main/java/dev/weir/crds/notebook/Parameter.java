package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A notebook parameter, which users set and queries reference. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Parameter(
    @Required
        @Pattern("^[a-z][a-z0-9_]*$")
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of the parameter, referenced in queries as `$name`. Lowercase letters, "
                + "digits and `_`.")
        String name,
    @Required @JsonPropertyDescription("Data type of the parameter.") ParameterType type,
    @JsonProperty("default")
        @Size(max = 1000)
        @JsonPropertyDescription(
            "Default value as a string, with dates and timestamps in ISO 8601 format. NULL "
                + "if omitted.")
        @Nullable String initial) {}
