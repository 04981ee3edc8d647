package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One column of a sort order. NULL values sort last. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SortField(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of the column to sort by.")
        String column,
    @Default("Ascending") @JsonPropertyDescription("Sort direction. NULL values always sort last.")
        SortDirection direction) {

  public SortField {
    direction = SpecDefaults.orElse(direction, SortDirection.ASCENDING);
  }
}
