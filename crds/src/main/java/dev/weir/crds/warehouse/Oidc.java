package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.SecretKeyRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Settings for sign-in through an OpenID Connect provider. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Oidc(
    @Required
        @Size(min = 1, max = 2000)
        @Pattern("^https?://.+")
        @JsonPropertyDescription("Issuer URL, exactly as in the provider's discovery document.")
        String issuerUrl,
    @Required
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("OAuth client ID of this warehouse.")
        String clientId,
    @Required @JsonPropertyDescription("Secret key that holds the OAuth client secret.")
        SecretKeyRef clientSecretRef,
    @Size(max = 20) @JsonPropertyDescription("Scopes to request in addition to `openid`.")
        List<String> scopes,
    @Default("groups")
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("Token claim that lists the user's role names.")
        String rolesClaim) {

  public Oidc {
    scopes = SpecDefaults.copyOf(scopes);
    rolesClaim = SpecDefaults.orElse(rolesClaim, "groups");
  }
}
