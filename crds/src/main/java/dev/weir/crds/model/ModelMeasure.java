package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryFilter;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A named measure: an aggregate of a field, or a function of earlier measures. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "(has(self.aggregate) ? 1 : 0) + (has(self.ratio) ? 1 : 0) +"
            + " (has(self.expression) ? 1 : 0) == 1",
    message = "exactly one of aggregate, ratio and expression must be given")
@ValidationRule(
    value = "has(self.aggregate) || (!has(self.field) && !has(self.filters))",
    message = "field and filters require aggregate")
public record ModelMeasure(
    @Required
        @Pattern(Patterns.FIELD_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the measure.")
        String name,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Label of the measure. Derived from the name if omitted.")
        @Nullable String title,
    @Size(max = 2000) @JsonPropertyDescription("Description of the measure.")
        @Nullable String description,
    @JsonPropertyDescription("Display format, unless a chart specifies another.")
        @Nullable ValueFormat format,
    @JsonPropertyDescription("Aggregate function.") @Nullable Aggregate aggregate,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Field to aggregate. Without it, Count counts rows.")
        @Nullable String field,
    @Size(max = 20)
        @JsonPropertyDescription("Conditions on fields that select the rows to aggregate.")
        List<QueryFilter> filters,
    @JsonPropertyDescription("Divides two earlier measures.") @Nullable MeasureRatio ratio,
    @Size(min = 1, max = 10000)
        @JsonPropertyDescription(
            "One SQL expression over earlier measures, such as `revenue - cost`.")
        @Nullable String expression,
    @JsonPropertyDescription(
            "Whether the chart builder omits the measure. Queries can still use it. Defaults to false.")
        @Nullable Boolean hidden) {

  public ModelMeasure {
    filters = SpecDefaults.copyOf(filters);
  }
}
