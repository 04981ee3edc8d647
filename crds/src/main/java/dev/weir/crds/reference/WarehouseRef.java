package dev.weir.crds.reference;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A reference to a Warehouse, which may be in another namespace. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WarehouseRef(
    @Required
        @Size(min = 1, max = Patterns.OBJECT_NAME_MAX)
        @Pattern(Patterns.OBJECT_NAME)
        @JsonPropertyDescription("Name of the Warehouse.")
        String name,
    @Size(min = 1, max = Patterns.NAMESPACE_MAX)
        @Pattern(Patterns.NAMESPACE)
        @JsonPropertyDescription(
            "Namespace of the Warehouse and its ComputeClusters. Defaults to the resource's namespace. "
                + "A Warehouse in another namespace must list the resource's namespace in `spec.teams`.")
        @Nullable String namespace) {}
