package dev.weir.meta.oidc;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.oidc.RefreshTokenCipher.Grant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads an absent user's current claims with a refresh token (OpenID Connect Core, section 12).
 * Thread-safe.
 */
public record RefreshFlow(IdentityProvider provider) {

  /**
   * Redeems a refresh token.
   *
   * @param replace receives the sealed successor of the token, or the empty string if the provider
   *     has revoked it. It is called before any other request can fail, because a provider may
   *     accept each token only once
   * @throws WeirException UNAUTHENTICATED, UNAVAILABLE, INVALID_CONFIGURATION
   */
  public VerifiedIdentity renew(String sealed, long nowMillis, Consumer<String> replace) {
    RefreshTokenCipher cipher = new RefreshTokenCipher(provider);
    Grant grant =
        cipher
            .open(sealed)
            .orElseThrow(
                () -> refused("The client or its secret has changed since the last sign-in."));
    TokenRequest request =
        new TokenRequest.Builder(
                provider.discovery().metadata().getTokenEndpointURI(),
                provider.credentials(),
                new RefreshTokenGrant(grant.token()))
            .build();
    try {
      TokenResponse response =
          OIDCTokenResponseParser.parse(provider.http().send(request.toHTTPRequest()));
      if (!(response instanceof OIDCTokenResponse success)) {
        ErrorObject error = response.toErrorResponse().getErrorObject();
        if (OAuth2Error.INVALID_GRANT_CODE.equals(error.getCode())) {
          replace.accept("");
        }
        // The description is omitted because it can quote the token.
        throw refused(
            "The identity provider refused the refresh token: "
                + IdentityProvider.describe(error.setDescription(null))
                + ".");
      }
      OIDCTokens tokens = success.getOIDCTokens();
      if (tokens.getRefreshToken() != null && !tokens.getRefreshToken().equals(grant.token())) {
        replace.accept(cipher.seal(new Grant(grant.subject(), tokens.getRefreshToken())));
      }
      return VerifiedIdentity.of(
          provider.settings(),
          new VerifiedIdentity.Source(true, provider.settings().getClientId()),
          loadClaims(grant.subject(), tokens),
          nowMillis);
    } catch (ParseException e) {
      throw provider.malformedResponse();
    }
  }

  private Map<String, Object> loadClaims(String subject, OIDCTokens tokens) throws ParseException {
    Map<String, Object> claims = new HashMap<>(Map.of("sub", subject));
    if (tokens.getIDToken() != null) {
      claims.putAll(CodeFlow.validate(provider, tokens.getIDToken(), null).toJSONObject());
    }
    if (!subject.equals(claims.get("sub"))) {
      throw refused("The identity provider returned the ID token of another user.");
    }
    String accessToken = tokens.getAccessToken().getValue();
    IdentityProvider.addMissing(claims, CodeFlow.readableClaims(accessToken));
    provider.addUserInfo(claims, accessToken);
    // The ID token is optional here, and without it a missing claim does not mean "no groups".
    if (tokens.getIDToken() == null
        && VerifiedIdentity.find(claims, provider.settings().getRolesClaim()) == null) {
      throw refused("The identity provider returned neither an ID token nor the roles claim.");
    }
    for (String claim : provider.settings().getAttributeClaimsMap().values()) {
      if (tokens.getIDToken() == null && VerifiedIdentity.find(claims, claim) == null) {
        throw refused(
            "The identity provider returned neither an ID token nor the claim '" + claim + "'.");
      }
    }
    return claims;
  }

  private static WeirException refused(String message) {
    return new WeirException(ErrorCode.UNAUTHENTICATED, message, "Sign in again.");
  }
}
