package dev.weir.crds.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The desired state of a ServiceUser. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.warehouseRef.name == oldSelf.warehouseRef.name",
    message = "warehouseRef cannot be changed; create a new service user")
@ValidationRule(
    value =
        "has(self.userName) == has(oldSelf.userName) && (!has(self.userName) || self.userName == oldSelf.userName)",
    message = "userName cannot be changed; create a new service user")
@ValidationRule(
    value =
        "has(self.secretName) == has(oldSelf.secretName) && (!has(self.secretName) || self.secretName == oldSelf.secretName)",
    message = "secretName cannot be changed; create a new service user")
public record ServiceUserSpec(
    @Required @JsonPropertyDescription("The Warehouse in which the user is defined. Immutable.")
        ObjectRef warehouseRef,
    @Size(min = 1, max = ServiceUserSpec.USER_NAME_MAX)
        @Pattern("^[a-z0-9][-a-z0-9_.]*$")
        @JsonPropertyDescription(
            "Name of the user, which roles list as a member. Defaults to the resource name. Immutable.")
        @Nullable String userName,
    @Size(min = 1, max = Patterns.OBJECT_NAME_MAX)
        @Pattern(Patterns.OBJECT_NAME)
        @JsonPropertyDescription(
            "Name of the Secret that Weir creates, with the keys `username` and `token`. Defaults to the resource name with the suffix `-token`. Immutable.")
        @Nullable String secretName,
    @JsonPropertyDescription("When the token is replaced.") @Nullable TokenPolicy rotation) {
  public static final int USER_NAME_MAX = 100;

  public TokenPolicy rotationOrDefault() {
    return rotation == null ? new TokenPolicy(null, null, null) : rotation;
  }
}
