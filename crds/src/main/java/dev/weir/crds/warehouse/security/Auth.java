package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.SecretKeyRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The authentication settings of a warehouse. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Auth(
    @JsonPropertyDescription(
            "Secret key that holds the first administrator's token. If omitted, a token"
                + " is generated and stored in a Secret.")
        @Nullable SecretKeyRef adminTokenSecretRef,
    @JsonPropertyDescription("Sign-in through an OpenID Connect provider. API tokens keep working.")
        @Nullable Oidc oidc,
    @Default("12h")
        @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "Lifetime of a web app session; `0s` selects the default. A change applies to "
                + "later sign-ins.")
        String sessionLifetime) {

  public Auth {
    sessionLifetime = SpecDefaults.orElse(sessionLifetime, "12h");
  }
}
