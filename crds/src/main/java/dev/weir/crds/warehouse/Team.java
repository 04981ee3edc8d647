package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A Kubernetes namespace whose resources a Warehouse accepts, and the role that they run as. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Team(
    @Required
        @Size(min = 1, max = Patterns.NAMESPACE_MAX)
        @Pattern(Patterns.NAMESPACE)
        @JsonPropertyDescription("The team's Kubernetes namespace.")
        String namespace,
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of the warehouse role with which the team's resources are validated, applied and run.")
        String role,
    @Size(min = 1, max = 5)
        @JsonPropertyDescription("Resource kinds that the team may attach. Defaults to all five.")
        List<TeamKind> kinds) {

  public Team {
    kinds = List.copyOf(SpecDefaults.orElse(kinds, List.of(TeamKind.values())));
  }
}
