package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** The status of one component of a warehouse. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record WarehouseComponentStatus(
    @Required
        @JsonPropertyDescription(
            "Name of the component, such as `meta`, `gateway`, `web` or `worker`.")
        String name,
    @Required @JsonPropertyDescription("Desired number of pods.") int replicas,
    @Required @JsonPropertyDescription("Number of ready pods.") int readyReplicas,
    @JsonPropertyDescription("Reason for the component's last restart.") @Nullable String reason) {}
