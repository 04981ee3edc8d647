package dev.weir.meta.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The deviations of particular providers' tokens from RFC 9068. A provider is recognized by claims
 * that it reserves, because its issuer may be a custom domain.
 */
final class ProviderDialects {
  private static final Pattern OKTA_USER_ID = Pattern.compile("00u[A-Za-z0-9]{17}");

  private static final List<String> MICROSOFT_GRAPH =
      List.of("00000003-0000-0000-c000-000000000000", "https://graph.microsoft.com");

  private ProviderDialects() {}

  /**
   * Returns the subject. An access token of Okta has the login in {@code sub}, and the subject of
   * the ID token in {@code uid}.
   */
  static @Nullable Object subject(Map<String, ?> claims) {
    return claims.get(isOktaAccessToken(claims) && claims.containsKey("uid") ? "uid" : "sub");
  }

  /** Returns the login in an access token of Okta, unless it could pass for a user ID. */
  static Optional<String> login(Map<String, ?> claims) {
    return isOktaAccessToken(claims)
            && claims.containsKey("uid")
            && claims.get("sub") instanceof String login
            && !OKTA_USER_ID.matcher(login).matches()
        ? Optional.of(login)
        : Optional.empty();
  }

  private static boolean isOktaAccessToken(Map<String, ?> claims) {
    return claims.get("jti") instanceof String id
        && id.startsWith("AT.")
        && claims.containsKey("cid");
  }

  /** Returns the audiences of a JWT. An access token of Cognito may name only its client. */
  static List<String> audiences(JWTClaimsSet claims) {
    return claims.getAudience().isEmpty()
            && "access".equals(claims.getClaim("token_use"))
            && claims.getClaim("client_id") instanceof String client
        ? List.of(client)
        : claims.getAudience();
  }

  /** Returns whether Entra ID or Cognito issued an access token to a person, not to a service. */
  static boolean isDelegated(Map<String, ?> claims) {
    return (claims.containsKey("oid") && claims.containsKey("scp"))
        || (claims.containsKey("token_use") && claims.containsKey("username"));
  }

  /** Returns the remedy for a provider's default token that has the wrong issuer or audience. */
  static Optional<String> findHint(JWTClaimsSet claims, String issuer) {
    Map<String, Object> all = claims.getClaims();
    if (!Collections.disjoint(claims.getAudience(), MICROSOFT_GRAPH)) {
      return Optional.of(
          "This token is for Microsoft Graph. Expose an API in Weir's app registration, and"
              + " request the token with that API's scope.");
    }
    if ("1.0".equals(all.get("ver"))
        && all.get("tid") instanceof String tenant
        && issuer.endsWith("/" + tenant + "/v2.0")) {
      return Optional.of(
          "This is a version 1 token of Microsoft Entra ID. Set api.requestedAccessTokenVersion to"
              + " 2 in the manifest of the API's app registration, and get a new token.");
    }
    if (isOktaAccessToken(all) && claims.getAudience().contains(claims.getIssuer())) {
      return Optional.of(
          "Only Okta can verify the access tokens of its org authorization server. Use a custom"
              + " authorization server, or sign in with ./weir login.");
    }
    return Optional.empty();
  }

  /** Returns the remedy for a JWT that is not recognizable as an access token. */
  static String hintForOtherKind(Map<String, ?> claims) {
    if (claims.containsKey("azpacr") || claims.containsKey("appidacr")) {
      return "For a service's token from Microsoft Entra ID, register the API separately from the"
          + " client, and add its application ID to spec.auth.oidc.audiences.";
    }
    return "Send the access_token of the provider's response. With Dex, whose access tokens are ID"
        + " tokens, and with Google, set spec.auth.oidc.acceptIdTokens.";
  }

  /** Returns whether an opaque token is from Google, which has no introspection endpoint. */
  static boolean isGoogleAccessToken(String token) {
    return token.startsWith("ya29.");
  }

  /**
   * Returns whether an error may be due to a requested scope. Okta reports a scope that no rule of
   * its access policy allows as {@code access_denied}, a code that otherwise means a cancellation.
   */
  static boolean mayRefuseScopes(String error) {
    return error.contains("invalid_scope") || error.contains("Policy evaluation failed");
  }
}
