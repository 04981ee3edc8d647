package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The container image of Weir's components. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Image(
    @Size(max = 500)
        @JsonPropertyDescription(
            "Image repository, without a tag. Defaults to the operator's repository.")
        @Nullable String repository,
    @Size(max = 128)
        @JsonPropertyDescription(
            "Image tag. Defaults to the operator's version. Changing it starts a "
                + "rolling update of all components.")
        @Nullable String tag,
    @Size(max = 20) @JsonPropertyDescription("Image pull Secrets.")
        List<ObjectRef> pullSecretRefs) {

  public Image {
    pullSecretRefs = SpecDefaults.copyOf(pullSecretRefs);
  }
}
