package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A role that pods assume with a projected ServiceAccount token to access a bucket. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record S3WebIdentity(
    @Required @Size(min = 1, max = 2048) @JsonPropertyDescription("ARN of the role.")
        String roleArn,
    @Default("sts.amazonaws.com")
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("Audience of the token, which the STS must accept.")
        String audience,
    @Size(min = 1, max = 2000)
        @Pattern("^https?://[^@]+$")
        @JsonPropertyDescription(
            "URL of the security token service. Defaults to the regional endpoint for Amazon S3; "
                + "required for other stores.")
        @Nullable String stsEndpoint,
    @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Existing ServiceAccount of the pods that access the bucket. A `podTemplate` takes "
                + "precedence. Defaults to the namespace's default ServiceAccount.")
        @Nullable String serviceAccountName) {

  public S3WebIdentity {
    audience = SpecDefaults.orElse(audience, "sts.amazonaws.com");
  }
}
