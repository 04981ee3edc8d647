package dev.weir.meta.oidc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.TokenIntrospectionRequest;
import com.nimbusds.oauth2.sdk.TokenIntrospectionResponse;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.meta.access.Tokens;
import java.net.URI;
import java.nio.ByteBuffer;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the provider's access tokens: a JWT by its signature, and an opaque token by
 * introspection (RFC 7662). Accepted tokens are cached for a minute. Thread-safe.
 */
public final class AccessTokenVerifier {
  static final int TOKEN_LENGTH_MAX = 16_000;

  private static final Duration CACHE_AGE_MAX = Duration.ofMinutes(1);
  private static final long CACHE_CHARACTERS_MAX = 8 << 20;

  /** How far the provider's clock may be ahead. Expiration has no tolerance. */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

  /** Any anonymous caller can cause an introspection, so they must not pile up. */
  private static final int INTROSPECTIONS_RUNNING_MAX = 8;

  private static final Duration INTROSPECTION_WAIT_MAX = Duration.ofSeconds(2);

  private static final String NEW_TOKEN = "Get a new access token from the identity provider.";

  private final IdentityProvider provider;
  private final OidcSettings settings;
  private final Clock clock;
  private final Semaphore introspections = new Semaphore(INTROSPECTIONS_RUNNING_MAX);
  private final Cache<ByteBuffer, Accepted> accepted =
      Caffeine.newBuilder()
          .maximumWeight(CACHE_CHARACTERS_MAX)
          .<ByteBuffer, Accepted>weigher((hash, token) -> token.identity().toString().length())
          .expireAfterWrite(CACHE_AGE_MAX)
          .build();

  private record Accepted(VerifiedIdentity identity, Instant expires) {}

  public AccessTokenVerifier(IdentityProvider provider, Clock clock) {
    this.provider = provider;
    this.settings = provider.settings();
    this.clock = clock;
  }

  /**
   * Returns the identity in an access token, or empty if the token is opaque and the provider does
   * not know it.
   *
   * @throws WeirException UNAUTHENTICATED with the reason; UNAVAILABLE or INVALID_CONFIGURATION if
   *     the keys for a JWT cannot be loaded
   */
  public Optional<VerifiedIdentity> verify(String token) {
    if (token.length() > TOKEN_LENGTH_MAX) {
      throw refused(
          "is longer than " + TOKEN_LENGTH_MAX + " characters",
          "Configure the provider to put fewer groups or claims into its tokens.");
    }
    ByteBuffer hash = ByteBuffer.wrap(Tokens.hash(token));
    Accepted known = accepted.getIfPresent(hash);
    if (known == null) {
      known = check(token);
      if (known == null) {
        return Optional.empty();
      }
      accepted.put(hash, known);
    }
    requireUnexpired(known.expires());
    return Optional.of(known.identity());
  }

  private @Nullable Accepted check(String token) {
    // The Base64 form of a JSON object starts with these characters.
    boolean jwt = token.startsWith("ey") && token.contains(".");
    try {
      return jwt ? checkJwt(JWTParser.parse(token)) : introspect(token);
    } catch (WeirException e) {
      if (jwt || e.code() == ErrorCode.UNAUTHENTICATED) {
        throw e;
      }
      // Any mistyped token looks opaque, and retrying it would not help.
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The token is not a valid API token, and cannot be checked as an access token. "
              + e.getMessage(),
          e.hint(),
          e);
    } catch (ParseException e) {
      throw refused("is malformed", NEW_TOKEN);
    } catch (com.nimbusds.oauth2.sdk.ParseException e) {
      throw provider.malformedResponse();
    }
  }

  /** Checks the claims before the signature, so that most bad tokens need no provider. */
  private Accepted checkJwt(JWT jwt) throws ParseException {
    if (!(jwt instanceof SignedJWT signed)
        || !ProviderDiscovery.ALGORITHMS.contains(signed.getHeader().getAlgorithm())) {
      throw refused("is not signed with RSA or ECDSA", "Send a signed, unencrypted access token.");
    }
    JWTClaimsSet claims = signed.getJWTClaimsSet();
    requireIssuer(claims.getIssuer());
    requireAudience(claims.getAudience());
    if (!isAccessToken(signed.getHeader().getType(), claims)) {
      throw notAccessToken();
    }
    Instant expires = requireUsable(claims);
    DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    processor.setJWSKeySelector(provider.discovery().keys());
    processor.setJWSTypeVerifier((type, context) -> {});
    processor.setJWTClaimsSetVerifier(null);
    try {
      processor.process(signed, null);
    } catch (BadJOSEException e) {
      throw refused("is not signed by a key of " + settings.getIssuerUrl(), NEW_TOKEN);
    } catch (RateLimitReachedException e) {
      throw refused(
          "is not signed by a known key of " + settings.getIssuerUrl(),
          "If the provider has just changed its keys or was unavailable, try again in a few"
              + " seconds.");
    } catch (JOSEException e) {
      throw provider.discovery().keysUnavailable(e);
    }
    return new Accepted(
        VerifiedIdentity.of(settings, claims.toJSONObject(), issuedMillis(claims)), expires);
  }

  /**
   * Distinguishes access tokens from the other JWTs that the provider signs. Few providers follow
   * RFC 9068; Keycloak sets the claim {@code typ}, and Cognito {@code token_use}. Otherwise a token
   * counts if it has scopes, or if it is not addressed to the client, as every ID token is.
   */
  private boolean isAccessToken(@Nullable JOSEObjectType type, JWTClaimsSet claims) {
    String header = type == null ? "jwt" : type.getType().toLowerCase(Locale.ROOT);
    Map<String, Object> all = claims.getClaims();
    if (!header.equals("jwt")) {
      return header.equals("at+jwt") || header.equals("application/at+jwt");
    }
    if (all.get("typ") instanceof String kind) {
      return kind.equalsIgnoreCase("Bearer");
    }
    if (all.get("token_use") instanceof String use) {
      return use.equals("access");
    }
    if (all.containsKey("at_hash") || all.containsKey("c_hash") || all.containsKey("events")) {
      return false;
    }
    return all.containsKey("scope")
        || all.containsKey("scp")
        || (!all.containsKey("nonce") && !claims.getAudience().contains(settings.getClientId()));
  }

  private @Nullable Accepted introspect(String token)
      throws ParseException, com.nimbusds.oauth2.sdk.ParseException {
    // The syntax of a bearer token (RFC 6750).
    if (!token.matches("[A-Za-z0-9._~+/-]+=*")) {
      return null;
    }
    URI endpoint = provider.discovery().metadata().getIntrospectionEndpointURI();
    if (endpoint == null) {
      return null;
    }
    TokenIntrospectionRequest request =
        new TokenIntrospectionRequest(
            endpoint, provider.credentials(), new BearerAccessToken(token));
    TokenIntrospectionResponse response =
        TokenIntrospectionResponse.parse(sendIntrospection(request));
    if (!response.indicatesSuccess()) {
      throw refused(
          "cannot be verified, because the provider refused its introspection: "
              + IdentityProvider.describe(response.toErrorResponse().getErrorObject()),
          "Use a JWT access token, or allow the client to introspect tokens.");
    }
    if (!response.toSuccessResponse().isActive()) {
      return null;
    }
    Map<String, Object> all = new HashMap<>(response.toSuccessResponse().toJSONObject());
    JWTClaimsSet claims = JWTClaimsSet.parse(all);
    if (!"Bearer".equalsIgnoreCase(claims.getStringClaim("token_type"))) {
      throw notAccessToken();
    }
    // A token without an audience is addressed to the client that obtained it.
    requireAudience(
        claims.getAudience().isEmpty()
            ? Collections.singletonList(claims.getStringClaim("client_id"))
            : claims.getAudience());
    Instant expires = requireUsable(claims);
    provider.addUserInfo(all, token);
    return new Accepted(VerifiedIdentity.of(settings, all, issuedMillis(claims)), expires);
  }

  private HTTPResponse sendIntrospection(TokenIntrospectionRequest request) {
    try {
      if (introspections.tryAcquire(INTROSPECTION_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          return provider.http().send(request.toHTTPRequest());
        } finally {
          introspections.release();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw ProviderOutage.error(
        "Too many tokens are waiting for the identity provider.",
        "Try again, or use a JWT access token.",
        null);
  }

  private void requireIssuer(@Nullable String issuer) {
    if (!settings.getIssuerUrl().equals(issuer)) {
      throw refused(
          "is from another issuer", "Get an access token from " + settings.getIssuerUrl() + ".");
    }
  }

  private void requireAudience(List<String> audiences) {
    List<String> expected =
        settings.getAudiencesCount() == 0
            ? List.of(settings.getClientId())
            : settings.getAudiencesList();
    if (expected.stream().noneMatch(audiences::contains)) {
      throw refused(
          "is for another audience",
          "Request a token whose claim 'aud' contains "
              + String.join(" or ", expected)
              + ", or add its audience to spec.auth.oidc.audiences.");
    }
  }

  /** Checks the validity period and returns its end. */
  private Instant requireUsable(JWTClaimsSet claims) {
    if (claims.getClaim("cnf") != null) {
      throw refused("is bound to a client's key", "Request a bearer token without DPoP or mTLS.");
    }
    if (claims.getExpirationTime() == null || claims.getIssueTime() == null) {
      throw refused("lacks the claim 'exp' or 'iat'", "Configure the provider to set both.");
    }
    Instant latest = clock.instant().plus(CLOCK_SKEW_MAX);
    Date notBefore = claims.getNotBeforeTime();
    if (claims.getIssueTime().toInstant().isAfter(latest)
        || (notBefore != null && notBefore.toInstant().isAfter(latest))) {
      throw refused("is not valid yet", "Check the clocks of the provider and of Weir.");
    }
    Instant expires = claims.getExpirationTime().toInstant();
    requireUnexpired(expires);
    return expires;
  }

  private void requireUnexpired(Instant expires) {
    if (!clock.instant().isBefore(expires)) {
      throw refused("expired at " + expires, NEW_TOKEN);
    }
  }

  private static long issuedMillis(JWTClaimsSet claims) {
    return claims.getIssueTime().toInstant().toEpochMilli();
  }

  private static WeirException notAccessToken() {
    return refused(
        "is an ID token or another kind of token, not an access token",
        "Send the access_token of the provider's response.");
  }

  private static WeirException refused(String reason, String hint) {
    return new WeirException(ErrorCode.UNAUTHENTICATED, "The token " + reason + ".", hint);
  }
}
