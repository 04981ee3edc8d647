package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.SecretKeyRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings for sign-in through an OpenID Connect provider. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.subjectClaim) || !(self.subjectClaim in ['email', 'preferred_username', 'name',"
            + " 'nickname', 'given_name', 'family_name', 'phone_number', 'upn', 'unique_name',"
            + " 'iss', 'aud', 'azp', 'appid', 'cid', 'client_id', 'tid', 'hd'])",
    message =
        "subjectClaim must name a claim that no two people ever share, such as oid; to choose"
            + " the name of a user, set usernameClaim")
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
    @Size(max = 20)
        @JsonPropertyDescription(
            "Scopes to request in addition to `openid`. Weir adds `profile` and `email` unless"
                + " the list contains one of these three.")
        List<String> scopes,
    @Default("groups")
        @Size(min = 1, max = 255)
        @JsonPropertyDescription(
            "Claim that lists the user's groups; a nested claim is written as"
                + " `realm_access.roles`. A group confers the role of the same name.")
        String rolesClaim,
    @Size(min = 1, max = 255)
        @JsonPropertyDescription(
            "Claim that names a user at the first sign-in. If omitted: `preferred_username`,"
                + " or else `email`, or else the provider's own claim for the login.")
        @Nullable String usernameClaim,
    @Size(min = 1, max = 255)
        @JsonPropertyDescription(
            "Claim that identifies a person whose `sub` differs between tokens, such as `oid` of"
                + " Microsoft Entra ID. It must be unique and immutable. Existing users are"
                + " retained when it changes. If omitted, `sub`.")
        @Nullable String subjectClaim,
    @Size(max = 32)
        @JsonPropertyDescription(
            "User attributes for row filters: the attribute's name, and the name or dotted path of its claim.")
        Map<String, String> attributeClaims,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Groups whose members are administrators. No other group confers that status.")
        List<String> adminGroups,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Audiences of the access tokens that the APIs accept. If omitted, the client ID.")
        List<String> audiences,
    @JsonPropertyDescription(
            "Whether the APIs also accept ID tokens for these audiences, as Dex and Google need."
                + " Defaults to false.")
        @Nullable Boolean acceptIdTokens,
    @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "How long a user's groups confer roles after the provider last stated them, also"
                + " for schedules and API tokens. If omitted or `0s`, `sessionLifetime`. A"
                + " shorter value also shortens the user's sessions.")
        @Nullable String rolesLifetime,
    @JsonPropertyDescription(
            "Secret key that holds the provider's CA certificates in PEM format. If omitted,"
                + " public CAs are trusted.")
        @Nullable SecretKeyRef caSecretRef) {

  public Oidc {
    scopes = SpecDefaults.copyOf(scopes);
    attributeClaims = SpecDefaults.copyOf(attributeClaims);
    rolesClaim = SpecDefaults.orElse(rolesClaim, "groups");
    adminGroups = SpecDefaults.copyOf(adminGroups);
    audiences = SpecDefaults.copyOf(audiences);
  }
}
