package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A notebook parameter, which users set and queries reference. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "!has(self.options) || !has(self.optionsSql)",
    message = "at most one of options and optionsSql may be given")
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
        @Nullable String initial,
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 1000)
        @JsonPropertyDescription("Values that the web app offers in a drop-down list.")
        List<@Size(min = 1, max = 1000) String> options,
    @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "A query without parameters whose first column supplies the values of the drop-down"
                + " list. It runs with the privileges of each viewer.")
        @Nullable String optionsSql) {

  public Parameter {
    options = SpecDefaults.copyOf(options);
  }

  /** Creates a parameter without a drop-down list. */
  public Parameter(String name, ParameterType type, @Nullable String initial) {
    this(name, type, initial, List.of(), null);
  }
}
