package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/**
 * The condition under which a report is sent. The numeric column of every row of a query or chart
 * is compared with a threshold, and the condition holds if any row matches.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.sql) != has(self.chart)",
    message = "exactly one of sql and chart must be given")
@ValidationRule(
    value = "has(self.chart) == has(self.column)",
    message = "chart and column must be given together")
public record AlertCondition(
    @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "A SELECT statement with one numeric column and at most 100,000 rows. Every row"
                + " is checked, and the condition holds if any row's value matches. NULL values "
                + "are skipped, and an empty result raises no alert.")
        @Nullable String sql,
    @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of a chart of the report's dashboard, or of a cell of its notebook, whose rows"
                + " are checked instead of those of `sql`. The report's filter values apply.")
        @Nullable String chart,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("The numeric result column of `chart` that is compared.")
        @Nullable String column,
    @Required @JsonPropertyDescription("Comparison between each row's value and `threshold`.")
        AlertOperator operator,
    @Required @JsonPropertyDescription("Number that each row's value is compared with.")
        double threshold,
    @Default("true")
        @JsonPropertyDescription(
            "If true, the report is sent only when the condition changes from false to true. If"
                + " false, it is sent on every run in which the condition holds.")
        Boolean onlyOnChange) {

  public AlertCondition {
    onlyOnChange = SpecDefaults.orElse(onlyOnChange, true);
  }
}
