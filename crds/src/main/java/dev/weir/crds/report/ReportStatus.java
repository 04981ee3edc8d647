package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.cost.Cost;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Report. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ReportStatus(
    @JsonPropertyDescription("Current conditions. `Degraded` is true if the last run failed.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Time of the last run, in RFC 3339 format.")
        @Nullable String lastRunTime,
    @JsonPropertyDescription("Result of the last run: `Succeeded` or `Failed`.")
        @Nullable String lastRunState,
    @JsonPropertyDescription("Time of the next scheduled run, in RFC 3339 format.")
        @Nullable String nextRunTime,
    @JsonPropertyDescription("Whether the alert condition held in the last run.")
        @Nullable Boolean alerting,
    @JsonPropertyDescription("Number of recipients that received the report in the last run.")
        @Nullable Long sent,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError,
    @JsonPropertyDescription("Usage and cost of the report's queries.") @Nullable Cost cost)
    implements WeirStatus {

  public ReportStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
