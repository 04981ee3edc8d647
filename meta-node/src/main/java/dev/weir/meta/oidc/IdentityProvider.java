package dev.weir.meta.oidc;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.OidcSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * An OpenID Connect provider and Weir's registration as its client. Creating it sends no request.
 * Thread-safe.
 */
public final class IdentityProvider {
  private static final int DESCRIPTION_LENGTH_MAX = 300;

  private final OidcSettings settings;
  private final ProviderHttp http;
  private final ProviderDiscovery discovery;

  public IdentityProvider(OidcSettings settings, SecretFolder secrets) {
    this.settings = settings;
    this.http = new ProviderHttp(settings, secrets);
    this.discovery = new ProviderDiscovery(settings.getIssuerUrl(), http);
  }

  public OidcSettings settings() {
    return settings;
  }

  ProviderHttp http() {
    return http;
  }

  ProviderDiscovery discovery() {
    return discovery;
  }

  ClientID clientId() {
    return new ClientID(settings.getClientId());
  }

  /** Returns the client's credentials, in a form that the provider supports. */
  ClientAuthentication credentials() {
    Secret secret = new Secret(http.secret("clientSecretRef", settings.getClientSecret()));
    List<ClientAuthenticationMethod> methods = discovery.metadata().getTokenEndpointAuthMethods();
    return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(clientId(), secret)
        : new ClientSecretPost(clientId(), secret);
  }

  /**
   * Returns whether claims contain the groups, the attributes, the subject claim and the preferred
   * name.
   */
  boolean isComplete(Map<String, Object> claims) {
    String username =
        settings.getUsernameClaim().isEmpty() ? "preferred_username" : settings.getUsernameClaim();
    return VerifiedIdentity.find(claims, settings.getRolesClaim()) != null
        && VerifiedIdentity.find(claims, username) != null
        && settings.getAttributeClaimsMap().values().stream()
            .allMatch(claim -> VerifiedIdentity.find(claims, claim) != null)
        && (settings.getSubjectClaim().isEmpty()
            || VerifiedIdentity.find(claims, settings.getSubjectClaim()) != null);
  }

  /** Adds the claims of the UserInfo endpoint, unless {@code claims} are complete. */
  void addUserInfo(Map<String, Object> claims, String accessToken) throws ParseException {
    URI endpoint = discovery.metadata().getUserInfoEndpointURI();
    if (endpoint == null || isComplete(claims)) {
      return;
    }
    HTTPResponse response =
        http.send(
            new UserInfoRequest(endpoint, new BearerAccessToken(accessToken)).toHTTPRequest());
    // The endpoint refuses an access token that was issued for another API or without a user.
    if (response.getStatusCode() != HTTPResponse.SC_UNAUTHORIZED
        && response.getStatusCode() != HTTPResponse.SC_FORBIDDEN) {
      response.ensureStatusCode(HTTPResponse.SC_OK);
      addMissing(claims, response.getBodyAsJSONObject());
    }
  }

  /** Adds the claims that {@code claims} lack, if both sets describe the same subject. */
  static void addMissing(Map<String, Object> claims, Map<String, Object> more) {
    if (isSameSubject(claims, more)) {
      more.forEach(claims::putIfAbsent);
    }
  }

  static boolean isSameSubject(Map<String, Object> claims, Map<String, Object> more) {
    return ProviderDialects.subject(more) instanceof String subject
        && subject.equals(ProviderDialects.subject(claims));
  }

  static String describe(ErrorObject error) {
    String text =
        error.getCode() == null
            ? "HTTP status " + error.getHTTPStatusCode()
            : error.getCode()
                + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")");
    return text.substring(0, Math.min(text.length(), DESCRIPTION_LENGTH_MAX));
  }

  /** Omits the parser's message, which may quote a token. */
  WeirException malformedResponse() {
    return ProviderOutage.error(
        "The identity provider " + settings.getIssuerUrl() + " sent a malformed response.",
        "Try again later. If the error persists, check the provider's log.",
        null);
  }
}
