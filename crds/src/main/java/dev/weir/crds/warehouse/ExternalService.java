package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** An existing service that the operator does not manage. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ExternalService(
    @Required
        @Size(min = 1, max = 2000)
        @JsonPropertyDescription(
            "URL of the service without credentials, such as `redis://…`, "
                + "`jdbc:postgresql://…` or `https://…`.")
        String url,
    @JsonPropertyDescription(
            "Secret with the keys `username` and `password`, and `ca.crt` if the "
                + "service uses a private CA.")
        @Nullable ObjectRef secretRef) {}
