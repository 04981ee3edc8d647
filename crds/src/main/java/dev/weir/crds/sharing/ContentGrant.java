package dev.weir.crds.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Grants a user or a role access to a dashboard or notebook. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.user) != has(self.role)",
    message = "exactly one of user and role must be given")
public record ContentGrant(
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of an existing user of the warehouse.")
        @Nullable String user,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of a role in the warehouse.")
        @Nullable String role,
    @Required
        @Size(min = 1, max = 2)
        @JsonPropertyDescription(
            "Privileges of the user or role: `Select` to view, `Update` to view and edit.")
        List<ContentPrivilege> privileges) {
  /** Maximum number of grants of one object. */
  public static final int GRANTS_MAX = 100;

  public ContentGrant {
    privileges = SpecDefaults.copyOf(privileges);
  }
}
