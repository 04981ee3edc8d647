package dev.weir.crds.role;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The desired state of a WarehouseRole. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "has(self.roleName) == has(oldSelf.roleName) && (!has(self.roleName) || self.roleName == oldSelf.roleName)",
    message = "roleName cannot be changed; create a new role")
@ValidationRule(
    value =
        "!has(self.grants) || self.grants.all(a, self.grants.exists_one(b, b.object == a.object))",
    message = "each object may appear in only one grant")
public record WarehouseRoleSpec(
    @Required @JsonPropertyDescription("The Warehouse in which the role is defined.")
        ObjectRef warehouseRef,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Name of the role in the warehouse. Defaults to the resource name. Immutable.")
        @Nullable String roleName,
    @Size(max = 10000)
        @JsonPropertyDescription("Description of the role, shown by `kubectl get -o wide`.")
        @Nullable String description,
    @Size(max = 10000) @JsonPropertyDescription("Names of the users that are members of the role.")
        List<@Size(min = 1, max = 320) String> members,
    @Size(max = 200) @JsonPropertyDescription("Privileges of the role, one entry per object.")
        List<RoleGrant> grants,
    @JsonPropertyDescription(
            "Monthly budget for the members' share of the compute pods, including idle time.")
        @Nullable RoleBudget budget) {

  public WarehouseRoleSpec {
    members = SpecDefaults.copyOf(members);
    grants = SpecDefaults.copyOf(grants);
  }
}
