package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** One cell of a notebook. Only the content field that matches its type is set. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "has(self.text) == (self.type == 'Text') && has(self.sql) == (self.type == 'Query') &&"
            + " has(self.chart) == (self.type == 'Chart')",
    message =
        "a cell must set only the field for its type: text for Text, sql for Query, "
            + "chart for Chart")
public record Cell(
    @Required
        @Pattern(Patterns.ELEMENT_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription("Name of the cell, unique within the notebook.")
        String name,
    @Required @JsonPropertyDescription("Type of the cell's content.") CellType type,
    @Size(min = 1, max = Patterns.TEXT_MAX)
        @JsonPropertyDescription("Markdown content of a Text cell.")
        @Nullable String text,
    @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "The single SQL statement of a Query cell. Reference a parameter as `$name`.")
        @Nullable String sql,
    @JsonPropertyDescription(
            "The chart of a Chart cell, which visualizes the result of an earlier Query cell.")
        @Nullable CellChart chart) {

  /** Returns whether this is a query cell that is not empty. */
  public boolean hasStatement() {
    return sql != null && !sql.isBlank();
  }

  /** Returns whether the cell runs a query: its statement, or its chart's structured query. */
  public boolean hasResult() {
    return hasStatement() || (chart != null && chart.structuredQuery() != null);
  }
}
