package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * The condition under which a report is sent. The numeric column of every row of a query is
 * compared with a threshold, and the condition holds if any row matches.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AlertCondition(
    @Required
        @Size(min = 1, max = Patterns.SQL_MAX)
        @JsonPropertyDescription(
            "A SELECT statement with one numeric column and at most 100,000 rows. Every row"
                + " is checked, and the condition holds if any row's value matches. NULL values "
                + "are skipped, and an empty result raises no alert.")
        String sql,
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
