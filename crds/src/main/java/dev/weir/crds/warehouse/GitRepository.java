package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Git repository that declares the content of one Kubernetes namespace. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GitRepository(
    @Size(min = 1, max = 63)
        @Pattern(Patterns.OBJECT_NAME)
        @JsonPropertyDescription(
            "The Kubernetes namespace whose content the repository declares, such as a team's. "
                + "Defaults to the Warehouse's namespace.")
        @Nullable String namespace,
    @Required
        @Size(max = 2000)
        @Pattern("^https?://[^/@?# ]+/[^?# ]+$")
        @JsonPropertyDescription("HTTPS or HTTP URL of the repository, without credentials.")
        String url,
    @Default("main")
        @Size(min = 1, max = 200)
        @Pattern("^[A-Za-z0-9_][A-Za-z0-9_./-]*$")
        @JsonPropertyDescription("The branch that is deployed. Weir never pushes to it.")
        String branch,
    @Size(min = 1, max = 500)
        @JsonPropertyDescription(
            "The directory that contains the resources. Defaults to the whole repository.")
        @Nullable String path,
    @JsonPropertyDescription(
            "A Secret in the Warehouse's namespace with the keys `username` and `password`. "
                + "The password is usually an access token.")
        @Nullable ObjectRef secretRef,
    @Size(max = 50)
        @JsonPropertyDescription(
            "The roles that may use the repository, besides administrators. "
                + "Other users can create a patch from their own copy of the source file.")
        List<String> roles) {

  public GitRepository {
    branch = SpecDefaults.orElse(branch, "main");
    roles = SpecDefaults.copyOf(roles);
  }
}
