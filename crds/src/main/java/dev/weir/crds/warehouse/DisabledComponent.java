package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** An optional component that a Warehouse runs without. */
public record DisabledComponent(
    @Required @JsonPropertyDescription("`redis`, `worker`, `search`, `mail` or `ingress`.")
        String name,
    @Required @JsonPropertyDescription("The features that are unavailable without it.")
        String disables,
    @Required @JsonPropertyDescription("The field or environment variable that enables it.")
        String enableWith) {}
