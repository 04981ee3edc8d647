package dev.weir.meta.oidc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Prompt;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the client may not request the scopes that Weir adds, which the discovery document
 * does not show. It sends an authorization request without a user: most providers validate the
 * scopes before they authenticate. With the others, {@link CodeFlow} restarts the sign-in.
 * Thread-safe.
 */
final class ScopeProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ScopeProbe.class);
  private static final Duration CACHE_AGE_MAX = Duration.ofMinutes(10);
  private static final int REDIRECT_URIS_MAX = 100;

  private final ProviderHttp http;

  /** A provider reports errors only to a registered redirect URI, so each URI has its own entry. */
  private final Cache<URI, Boolean> refusals =
      Caffeine.newBuilder().maximumSize(REDIRECT_URIS_MAX).expireAfterWrite(CACHE_AGE_MAX).build();

  ScopeProbe(ProviderHttp http) {
    this.http = http;
  }

  /**
   * Returns whether the provider refuses the scopes; false if it does not respond.
   *
   * @param request creates a request that no sign-in uses
   */
  boolean isRefused(URI redirectUri, Supplier<AuthenticationRequest> request) {
    // The loader of a cache would block other sign-ins while the provider responds.
    Boolean refused = refusals.getIfPresent(redirectUri);
    if (refused == null) {
      refused = probe(request.get());
      refusals.put(redirectUri, refused);
    }
    return refused;
  }

  private boolean probe(AuthenticationRequest request) {
    URI silent =
        new AuthenticationRequest.Builder(request)
            .prompt(new Prompt(Prompt.Type.NONE))
            .build()
            .toURI();
    boolean refused =
        http.trySend(new HTTPRequest(HTTPRequest.Method.GET, silent))
            .map(response -> response.getHeaderValue("Location"))
            .filter(location -> location.contains(OAuth2Error.INVALID_SCOPE_CODE))
            .isPresent();
    if (refused) {
      LOG.warn(
          "identity provider refuses the scopes, omitting the defaults: scopes={} hint={}",
          request.getScope(),
          "Allow the client the scopes 'profile' and 'email', or list 'openid' and the allowed"
              + " scopes in spec.auth.oidc.scopes.");
    }
    return refused;
  }
}
