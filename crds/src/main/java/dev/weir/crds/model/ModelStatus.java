package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Model. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ModelStatus(
    @JsonPropertyDescription("Current conditions: `Ready`, `Accepted` and `ResolvedRefs`.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of measures.") @Nullable Integer measures,
    @JsonPropertyDescription("The tables behind each join.") List<JoinStatus> joins,
    @JsonPropertyDescription("URL of the model in the web app.") @Nullable String url,
    @JsonPropertyDescription("Message of the most recent error, such as a dropped column.")
        @Nullable String lastError)
    implements WeirStatus {

  public ModelStatus {
    conditions = SpecDefaults.copyOf(conditions);
    joins = SpecDefaults.copyOf(joins);
  }
}
