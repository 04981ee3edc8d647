package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The initial selection of a filter. Values are strings, which are cast to the column's type. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FilterDefault(
    @Size(max = 1000)
        @JsonPropertyDescription(
            "Initially selected values of a Values filter. An empty list selects all values.")
        List<String> values,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Inclusive lower bound or first day; unbounded if omitted. A day can be "
                + "relative, such as `today-6d`, `month`, `month-1m` or `year`.")
        @Nullable String min,
    @Size(max = 100)
        @JsonPropertyDescription("Inclusive upper bound or last day; unbounded if omitted.")
        @Nullable String max,
    @JsonPropertyDescription(
            "Whether a Values filter initially matches all rows except those with one of the `values`. Rows in which the column is NULL match.")
        @Nullable Boolean exclude) {

  public FilterDefault {
    values = SpecDefaults.copyOf(values);
  }
}
