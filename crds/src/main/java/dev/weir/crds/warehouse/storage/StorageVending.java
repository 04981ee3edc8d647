package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.config.CredentialVending;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The temporary credentials that the Iceberg catalog issues for a table's directory. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StorageVending(
    @Size(min = 1, max = 2048)
        @JsonPropertyDescription(
            "Role that Weir assumes with a session policy. Required for Amazon S3.")
        @Nullable String roleArn,
    @Size(min = 1, max = 2000)
        @Pattern("^https?://[^@]+$")
        @JsonPropertyDescription(
            "URL of the security token service. Defaults to the regional endpoint for Amazon S3, and otherwise to the S3 endpoint.")
        @Nullable String stsEndpoint,
    @Size(min = 1, max = 2000)
        @Pattern("^https?://[^@]+$")
        @JsonPropertyDescription("S3 URL that clients receive. Defaults to the store's endpoint.")
        @Nullable String clientEndpoint,
    @Default("3600")
        @Min(CredentialVending.LIFETIME_SECONDS_MIN)
        @Max(CredentialVending.LIFETIME_SECONDS_MAX)
        @JsonPropertyDescription("Lifetime of the credentials.")
        Integer lifetimeSeconds) {

  public StorageVending {
    lifetimeSeconds =
        SpecDefaults.orElse(lifetimeSeconds, CredentialVending.LIFETIME_SECONDS_DEFAULT);
  }
}
