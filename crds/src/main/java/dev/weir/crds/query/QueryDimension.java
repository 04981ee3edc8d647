package dev.weir.crds.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A field by which a structured query groups its rows. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record QueryDimension(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Column of the table. In a model also `JOIN.COLUMN` or a calculated column.")
        String field,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of the result column. Defaults to the field.")
        @Nullable String name,
    @JsonPropertyDescription(
            "Groups a date or timestamp by calendar period or by position in a cycle.")
        @Nullable Grain grain,
    @JsonPropertyDescription(
            "Groups a number into bins of this width, each named by its lower bound.")
        @Nullable Double binWidth,
    @JsonPropertyDescription("Retains only the highest-ranking values.") @Nullable TopValues top) {

  /** Returns the name of the result column. */
  public String columnName() {
    return name == null ? field : name;
  }

  /** Returns whether the dimension groups by calendar period. */
  public boolean groupsByPeriod() {
    return grain != null && grain.isPeriod();
  }
}
