package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A condition on the rows or on the groups of a structured query. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QueryFilter(
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Field whose rows are filtered. Mutually exclusive with `measure`.")
        @Nullable String field,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of one of the query's measures, whose groups are filtered.")
        @Nullable String measure,
    @JsonPropertyDescription(
            "Compares the period or cycle position of the field instead of its value.")
        @Nullable Grain grain,
    @JsonPropertyDescription("Compares the lower bound of the field's bin instead of its value.")
        @Nullable Double binWidth,
    @Required
        @JsonPropertyDescription(
            "Comparison. In and NotIn take `values`; Range and DateRange take `min` and"
                + " `max`; IsNull and IsNotNull take nothing; the others take one value. Text"
                + " comparisons ignore case.")
        FilterOperator operator,
    @Size(max = 1000)
        @JsonPropertyDescription("Values as strings, which are cast to the field's type.")
        List<@Size(max = 10000) String> values,
    @JsonPropertyDescription(
            "For In and NotIn, whether NULL is one of the values. Defaults to false.")
        @Nullable Boolean withNull,
    @Size(min = 1, max = 100)
        @JsonPropertyDescription(
            "Inclusive lower bound or first day. A day can be relative, such as `today-6d`"
                + " or `month-1m`.")
        @Nullable String min,
    @Size(min = 1, max = 100) @JsonPropertyDescription("Inclusive upper bound or last day.")
        @Nullable String max,
    @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Filters with the same group are combined with OR. The groups and the other filters are combined with AND.")
        @Nullable String group) {

  public QueryFilter {
    values = SpecDefaults.copyOf(values);
  }
}
