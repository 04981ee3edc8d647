package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Notebook. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NotebookStatus(
    @JsonPropertyDescription(
            "Current conditions: `Ready`, `Accepted`, `ResolvedRefs` and `Degraded`.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of cells.") @Nullable Integer cells,
    @JsonPropertyDescription("URL of the notebook in the web app.") @Nullable String url,
    @JsonPropertyDescription("Time of the last scheduled run, in RFC 3339 format.")
        @Nullable String lastRunTime,
    @JsonPropertyDescription(
            "Result of the last scheduled run: `Succeeded`, or `Failed` if a cell failed.")
        @Nullable String lastRunState,
    @JsonPropertyDescription("Time of the next scheduled run, in RFC 3339 format.")
        @Nullable String nextRunTime,
    @JsonPropertyDescription("Message of the most recent error, such as a failed query.")
        @Nullable String lastError)
    implements WeirStatus {

  public NotebookStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
