package dev.weir.meta.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OidcScopes;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.CompleteSignInRequest;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.meta.access.Tokens;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The authorization code flow with PKCE. The state and the nonce are hashes of the code verifier,
 * so the client that signs in holds one secret and the server holds none. Thread-safe.
 */
public final class CodeFlow {
  private static final String RETRY = "Start the sign-in again.";

  /**
   * Ends the code verifier of a sign-in that may restart without the default scopes. RFC 7636
   * allows the character, and random verifiers never contain it. A refusal is not remembered,
   * because any caller can forge a callback, and new users would be named after their subject
   * permanently.
   */
  private static final String RESTARTABLE = "~";

  /**
   * The issuer of Microsoft Entra ID, whose path is a tenant ID. The specification requires a
   * consent prompt for offline access, but there it locks out users who may not give consent.
   */
  private static final Pattern ENTRA =
      Pattern.compile(".*/\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}/(v2\\.0/?)?");

  private final IdentityProvider provider;
  private final ScopeProbe probe;

  /**
   * A completed sign-in.
   *
   * @param sealedRefreshToken for {@link RefreshFlow}; empty if there is none
   */
  public record SignIn(VerifiedIdentity identity, String sealedRefreshToken) {}

  public CodeFlow(IdentityProvider provider) {
    this.provider = provider;
    this.probe = new ScopeProbe(provider.http());
  }

  /**
   * Builds an authorization request.
   *
   * @param restartable whether the client can restart the sign-in after SCOPE_REFUSED
   * @throws WeirException UNAVAILABLE or INVALID_CONFIGURATION if the sign-in could not complete
   */
  public BeginSignInResponse begin(String redirectUri, boolean restartable) {
    OIDCProviderMetadata metadata = provider.discovery().reloadMetadata();
    // Report a missing client secret before the user enters a password.
    var unused = provider.credentials();
    URI redirect = URI.create(redirectUri);
    List<String> configured = OidcScopes.of(provider.settings(), name -> false);
    boolean optional = !VerifiedIdentity.requiresName(provider.settings());
    List<String> scopes =
        optional && !restartable ? configured : withDefaults(configured, metadata, redirect);
    CodeVerifier verifier =
        new CodeVerifier(
            new CodeVerifier().getValue()
                + (optional && !scopes.equals(configured) ? RESTARTABLE : ""));
    AuthenticationRequest request = request(metadata, redirect, scopes, verifier);
    return BeginSignInResponse.newBuilder()
        .setAuthorizationUrl(request.toURI().toString())
        .setState(request.getState().getValue())
        .setCodeVerifier(verifier.getValue())
        .build();
  }

  /** Adds the default scopes, unless the provider refuses them in a trial request. */
  private List<String> withDefaults(
      List<String> configured, OIDCProviderMetadata metadata, URI redirect) {
    Scope offered = metadata.getScopes();
    List<String> extended =
        OidcScopes.of(provider.settings(), name -> offered == null || offered.contains(name));
    return extended.equals(configured)
            || probe.isRefused(
                redirect, () -> request(metadata, redirect, extended, new CodeVerifier()))
        ? configured
        : extended;
  }

  private AuthenticationRequest request(
      OIDCProviderMetadata metadata, URI redirect, List<String> scopes, CodeVerifier verifier) {
    AuthenticationRequest.Builder request =
        new AuthenticationRequest.Builder(
            ResponseType.CODE, Scope.parse(scopes), provider.clientId(), redirect);
    OidcSettings settings = provider.settings();
    if (OidcScopes.isOffline(settings) && OidcScopes.isGoogle(settings)) {
      request.customParameter("access_type", "offline").prompt(new Prompt(Prompt.Type.CONSENT));
    } else if (scopes.contains(OidcScopes.OFFLINE)
        && !ENTRA.matcher(settings.getIssuerUrl()).matches()) {
      request.prompt(new Prompt(Prompt.Type.CONSENT));
    }
    return request
        .endpointURI(metadata.getAuthorizationEndpointURI())
        .state(new State(derive("state", verifier)))
        .nonce(new Nonce(derive("nonce", verifier)))
        .codeChallenge(verifier, CodeChallengeMethod.S256)
        .build();
  }

  /**
   * Redeems the code of the provider's callback. Each claim comes from the ID token, or else from
   * the access token, or else from the UserInfo endpoint.
   *
   * @throws WeirException UNAUTHENTICATED, SCOPE_REFUSED, UNAVAILABLE, INVALID_CONFIGURATION
   */
  public SignIn complete(CompleteSignInRequest request) {
    URI redirectUri = URI.create(request.getRedirectUri());
    CodeVerifier verifier;
    AuthorizationResponse callback;
    try {
      verifier = new CodeVerifier(request.getCodeVerifier());
      callback =
          AuthorizationResponse.parse(
              redirectUri, URLUtils.parseParameters(request.getCallbackQuery()));
    } catch (ParseException | IllegalArgumentException e) {
      throw refused("The provider's callback or the code verifier is malformed.", RETRY);
    }
    try {
      OIDCTokens tokens =
          redeem(new AuthorizationCodeGrant(code(callback, verifier), redirectUri, verifier));
      IDTokenClaimsSet idToken =
          validate(provider, tokens.getIDToken(), new Nonce(derive("nonce", verifier)));
      Map<String, Object> claims = new HashMap<>(idToken.toJSONObject());
      String accessToken = tokens.getAccessToken().getValue();
      Map<String, Object> access = readableClaims(accessToken);
      String login =
          IdentityProvider.isSameSubject(claims, access)
              ? ProviderDialects.login(access).orElse(null)
              : null;
      IdentityProvider.addMissing(claims, access);
      provider.addUserInfo(claims, accessToken);
      VerifiedIdentity identity =
          VerifiedIdentity.of(
                  provider.settings(),
                  new VerifiedIdentity.Source(true, provider.settings().getClientId()),
                  claims,
                  idToken.getIssueTime().getTime())
              .withLogin(login);
      return new SignIn(
          identity,
          OidcScopes.isOffline(provider.settings()) && tokens.getRefreshToken() != null
              ? new RefreshTokenCipher(provider)
                  .seal(
                      new RefreshTokenCipher.Grant(
                          idToken.getSubject().getValue(), tokens.getRefreshToken()))
              : "");
    } catch (ParseException e) {
      throw provider.malformedResponse();
    }
  }

  private AuthorizationCode code(AuthorizationResponse callback, CodeVerifier verifier) {
    Issuer issuer = callback.getIssuer();
    if (!new State(derive("state", verifier)).equals(callback.getState())
        || (issuer != null && !issuer.getValue().equals(provider.settings().getIssuerUrl()))) {
      throw refused("The provider's callback belongs to another sign-in.", RETRY);
    }
    if (!callback.indicatesSuccess()) {
      ErrorObject error = callback.toErrorResponse().getErrorObject();
      restartIfScopesRefused(error, verifier);
      String cause = IdentityProvider.describe(error);
      throw refused(
          "The identity provider refused the sign-in: " + cause + ".",
          // Some providers report this code in the description of another error.
          cause.contains(OAuth2Error.INVALID_SCOPE_CODE)
              ? "Ask an administrator to list 'openid' and only scopes that the client may request"
                  + " in spec.auth.oidc.scopes."
              : "Try again, or ask an administrator whether your account may use Weir.");
    }
    AuthorizationCode code = callback.toSuccessResponse().getAuthorizationCode();
    if (code == null) {
      throw refused("The provider's callback has no authorization code.", RETRY);
    }
    return code;
  }

  private OIDCTokens redeem(AuthorizationCodeGrant grant) throws ParseException {
    TokenRequest request =
        new TokenRequest.Builder(
                provider.discovery().metadata().getTokenEndpointURI(),
                provider.credentials(),
                grant)
            .build();
    TokenResponse response =
        OIDCTokenResponseParser.parse(provider.http().send(request.toHTTPRequest()));
    if (response instanceof OIDCTokenResponse success) {
      return success.getOIDCTokens();
    }
    ErrorObject error = response.toErrorResponse().getErrorObject();
    restartIfScopesRefused(error, grant.getCodeVerifier());
    throw refused(
        "The identity provider did not redeem the authorization code: "
            + IdentityProvider.describe(error)
            + ".",
        RETRY + " If the error persists, check clientId and clientSecretRef in spec.auth.oidc.");
  }

  private static void restartIfScopesRefused(ErrorObject error, CodeVerifier verifier) {
    String cause = IdentityProvider.describe(error);
    if (verifier.getValue().endsWith(RESTARTABLE) && ProviderDialects.mayRefuseScopes(cause)) {
      throw new WeirException(
          ErrorCode.SCOPE_REFUSED,
          "The identity provider refused the default scopes: " + cause + ".",
          "Start the sign-in again without them (in the REST API, with restartable=false). To avoid"
              + " this step, ask an administrator to allow"
              + " the client the scopes 'profile' and 'email', or to list 'openid' in"
              + " spec.auth.oidc.scopes.");
    }
  }

  static IDTokenClaimsSet validate(IdentityProvider provider, JWT idToken, @Nullable Nonce nonce) {
    String hint = "Check the client's settings at the provider, and the clocks of both servers.";
    if (!(idToken instanceof SignedJWT)) {
      throw refused("The identity provider returned no signed ID token.", hint);
    }
    try {
      return new IDTokenValidator(
              new Issuer(provider.settings().getIssuerUrl()),
              provider.clientId(),
              provider.discovery().keys(),
              null)
          .validate(idToken, nonce);
    } catch (BadJOSEException e) {
      throw refused("The ID token is invalid: " + e.getMessage() + ".", hint);
    } catch (JOSEException e) {
      throw provider.discovery().keysUnavailable(e);
    }
  }

  /**
   * Returns the claims of an access token, or none if it is opaque. The token needs no verification
   * because it came directly from the token endpoint. Keycloak puts roles only there by default.
   */
  static Map<String, Object> readableClaims(String accessToken) {
    try {
      return SignedJWT.parse(accessToken).getJWTClaimsSet().toJSONObject();
    } catch (java.text.ParseException opaque) {
      return Map.of();
    }
  }

  private static String derive(String purpose, CodeVerifier verifier) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Tokens.hash(purpose + " " + verifier.getValue()));
  }

  private static WeirException refused(String message, String hint) {
    return new WeirException(ErrorCode.UNAUTHENTICATED, message, hint);
  }
}
