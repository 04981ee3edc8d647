package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.chart.ValueFormat;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A dashboard control that filters the tables that the dashboard's queries read. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.single) || !self.single || self.type == 'Values'",
    message = "single applies only to a filter of type Values")
public record Filter(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the filter, unique within the dashboard.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Label of the filter. Defaults to the name.")
        @Nullable String title,
    @Required
        @JsonPropertyDescription(
            "Type of control: a list of values (Values), a numeric range (Range) or a date "
                + "range (DateRange).")
        FilterType type,
    @Required
        @Size(min = 1, max = 20)
        @JsonPropertyDescription(
            "Table columns or model fields that the filter applies to. The selectable values come from "
                + "the first column.")
        List<FilterTarget> targets,
    @JsonProperty("default")
        @JsonPropertyDescription(
            "Initial selection. If omitted, the filter initially matches all rows.")
        @Nullable FilterDefault initial,
    @JsonPropertyDescription(
            "Whether the filter must have a value. Until it has one, the charts that do not list it in `ignoreFilters` run no query.")
        @Nullable Boolean required,
    @JsonPropertyDescription("Whether a Values filter accepts only one value.")
        @Nullable Boolean single,
    @JsonPropertyDescription("Display format of the filter's values.")
        @Nullable ValueFormat format) {

  public Filter {
    targets = SpecDefaults.copyOf(targets);
  }
}
