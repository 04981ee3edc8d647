package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A reference to a Gateway of the Gateway API. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GatewayRef(
    @Required @Size(min = 1, max = 253) @JsonPropertyDescription("Name of the Gateway.")
        String name,
    @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
        @JsonPropertyDescription("Namespace of the Gateway. Defaults to the Warehouse's namespace.")
        @Nullable String namespace,
    @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription("Name of the Gateway's listener. Defaults to all listeners.")
        @Nullable String sectionName) {}
