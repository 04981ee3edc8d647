package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A service that Weir depends on, either external or managed by the operator. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.external) != has(self.managed)",
    message = "exactly one of external and managed must be given")
public record ServiceSettings(
    @JsonPropertyDescription("Uses an existing service. Mutually exclusive with `managed`.")
        @Nullable ExternalService external,
    @JsonPropertyDescription(
            "Lets the operator run the service as a single pod. Mutually exclusive with "
                + "`external`.")
        @Nullable ManagedService managed) {}
