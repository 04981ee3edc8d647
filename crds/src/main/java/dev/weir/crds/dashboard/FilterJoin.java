package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The author's choice of how filters apply to a table that a chart joins. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FilterJoin(
    @Required
        @Size(min = 1, max = 511)
        @JsonPropertyDescription(
            "The filtered table or view: `namespace.table`, or `table` in the dashboard's SQL"
                + " namespace.")
        String table,
    @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of the dashboard filter that the entry is for. Defaults to all filters and"
                + " cross-filters on the table.")
        @Nullable String filter,
    @Size(max = 30)
        @JsonPropertyDescription(
            "The roles of the table to restrict: its aliases in the chart's SQL, or the names of"
                + " the model's joins and base table.")
        List<@Size(min = 1, max = Patterns.IDENTIFIER_MAX) String> roles,
    @JsonPropertyDescription(
            "What the filter restricts behind an outer join. `Rows`: the joined rows, like a"
                + " condition in WHERE. `Matches`: only the table, so that rows without a match"
                + " remain. `None`: nothing. By default, Weir infers it.")
        @Nullable FilterEffect effect) {

  public FilterJoin {
    roles = SpecDefaults.copyOf(roles);
  }
}
