package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.cost.Cost;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Dashboard. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DashboardStatus(
    @JsonPropertyDescription(
            "Current conditions: `Ready`, `Accepted`, `ResolvedRefs` and `Degraded`.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of charts.") @Nullable Integer charts,
    @JsonPropertyDescription("Number of queries, including inline queries.")
        @Nullable Integer queries,
    @JsonPropertyDescription("URL of the dashboard in the web app.") @Nullable String url,
    @JsonPropertyDescription("Message of the most recent error, such as an invalid query.")
        @Nullable String lastError,
    @JsonPropertyDescription("Usage and cost of the dashboard's queries.") @Nullable Cost cost)
    implements WeirStatus {

  public DashboardStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
