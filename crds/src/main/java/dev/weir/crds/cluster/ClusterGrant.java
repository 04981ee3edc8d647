package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Allows a user or a role to use a ComputeCluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.user) != has(self.role)",
    message = "exactly one of user and role must be given")
public record ClusterGrant(
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a user of the warehouse.")
        @Nullable String user,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a role. The grant covers its members, guests and teams.")
        @Nullable String role) {
  /** Maximum number of grants of one cluster. */
  public static final int GRANTS_MAX = 100;
}
