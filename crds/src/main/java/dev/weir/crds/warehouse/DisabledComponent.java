package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** An optional component that a Warehouse runs without. */
public record DisabledComponent(
    @Required
        @JsonPropertyDescription(
            "Name of the component: `redis`, `cache`, `worker`, `search`, `mail` or `ingress`.")
        String name,
    @Required @JsonPropertyDescription("The features that are unavailable without the component.")
        String disables,
    @Required
        @JsonPropertyDescription("The field or environment variable that enables the component.")
        String enableWith) {}
