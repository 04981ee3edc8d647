package dev.weir.crds.role;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a WarehouseRole. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record WarehouseRoleStatus(
    @JsonPropertyDescription("Current conditions. `Ready` summarizes the others.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Name of the role in the warehouse.") @Nullable String role,
    @JsonPropertyDescription("Number of members.") @Nullable Integer members,
    @JsonPropertyDescription("Number of grants.") @Nullable Integer grants,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError)
    implements WeirStatus {

  public WarehouseRoleStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
