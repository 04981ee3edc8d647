package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Limits a dimension to its highest-ranking values. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TopValues(
    @Required @Min(1) @Max(1000) @JsonPropertyDescription("Number of values to retain.") int count,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of the measure that ranks the values. Defaults to the first measure.")
        @Nullable String by,
    @JsonPropertyDescription(
            "Whether to retain the lowest values instead of the highest. Defaults to false.")
        @Nullable Boolean ascending,
    @JsonPropertyDescription(
            "Whether to combine the remaining values into one `Other` group instead of"
                + " omitting them. Defaults to true.")
        @Nullable Boolean other) {

  /** Returns whether the remaining values form a group. */
  public boolean combinesOther() {
    return !Boolean.FALSE.equals(other);
  }
}
