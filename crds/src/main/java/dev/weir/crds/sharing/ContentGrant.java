package dev.weir.crds.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Grants a role access to a dashboard or notebook. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ContentGrant(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a role in the warehouse.")
        String role,
    @Required
        @Size(min = 1, max = 2)
        @JsonPropertyDescription(
            "Privileges of the role: `Select` to view, `Update` to view and edit.")
        List<ContentPrivilege> privileges) {

  public ContentGrant {
    privileges = SpecDefaults.copyOf(privileges);
  }
}
