package dev.weir.meta.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The provider's discovery document and signing keys, which are loaded on first use and cached. The
 * last known keys stay in use while the provider is unavailable. Thread-safe.
 */
final class ProviderDiscovery {
  /** The accepted signature algorithms. With HMAC, any holder of the client secret could sign. */
  static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.PS384,
          JWSAlgorithm.PS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  private static final Duration KEYS_AGE_MAX = Duration.ofMinutes(5);
  private static final Duration KEYS_WAIT_MAX = Duration.ofSeconds(6);

  /** Tokens with unknown key IDs cause at most two requests for the keys in this interval. */
  private static final Duration KEYS_RELOAD_INTERVAL = Duration.ofSeconds(5);

  private final String issuer;
  private final ProviderHttp http;
  private volatile @Nullable Discovered discovered;

  private record Discovered(OIDCProviderMetadata metadata, JWSKeySelector<SecurityContext> keys) {}

  ProviderDiscovery(String issuer, ProviderHttp http) {
    this.issuer = issuer;
    this.http = http;
  }

  OIDCProviderMetadata metadata() {
    return cached().metadata();
  }

  /** Loads the discovery document again, which also shows that the provider is available. */
  OIDCProviderMetadata reloadMetadata() {
    return load().metadata();
  }

  JWSKeySelector<SecurityContext> keys() {
    return cached().keys();
  }

  /** Converts a failure to obtain or use the signing keys. */
  WeirException keysUnavailable(JOSEException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof WeirException known) {
        return known;
      }
    }
    return ProviderOutage.error(
        "The signing keys of " + issuer + " cannot be loaded.",
        "Try again in a few seconds. If the error persists, check the provider's jwks_uri.",
        failure);
  }

  private Discovered cached() {
    Discovered known = discovered;
    return known == null ? load() : known;
  }

  private Discovered load() {
    try {
      URI address = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
      HTTPResponse response = http.send(new HTTPRequest(HTTPRequest.Method.GET, address));
      response.ensureStatusCode(HTTPResponse.SC_OK);
      OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(response.getBody());
      if (!metadata.getIssuer().getValue().equals(issuer)) {
        throw invalid("it names the issuer " + metadata.getIssuer());
      }
      if (metadata.getAuthorizationEndpointURI() == null
          || metadata.getTokenEndpointURI() == null) {
        throw invalid("it lacks the authorization or token endpoint");
      }
      Discovered before = discovered;
      URI keys = metadata.getJWKSetURI();
      Discovered loaded =
          new Discovered(
              metadata,
              before != null && before.metadata().getJWKSetURI().equals(keys)
                  ? before.keys()
                  : keySelector(keys.toURL()));
      discovered = loaded;
      return loaded;
    } catch (ParseException | MalformedURLException | IllegalArgumentException e) {
      throw invalid(e.getMessage());
    }
  }

  private JWSKeySelector<SecurityContext> keySelector(URL address) {
    JWKSource<SecurityContext> source =
        JWKSourceBuilder.<SecurityContext>create(address, this::retrieve)
            .cache(KEYS_AGE_MAX.toMillis(), KEYS_WAIT_MAX.toMillis())
            .refreshAheadCache(false)
            .rateLimited(KEYS_RELOAD_INTERVAL.toMillis())
            .outageTolerantForever()
            .build();
    return new JWSVerificationKeySelector<>(ALGORITHMS, source);
  }

  /** Reports every failure as an IOException, on which the key source uses its cached keys. */
  private Resource retrieve(URL address) throws IOException {
    try {
      HTTPResponse response = http.send(new HTTPRequest(HTTPRequest.Method.GET, address));
      response.ensureStatusCode(HTTPResponse.SC_OK);
      return new Resource(response.getBody(), null);
    } catch (WeirException | ParseException e) {
      throw new IOException(e);
    }
  }

  private WeirException invalid(@Nullable String cause) {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "The discovery document of " + issuer + " cannot be used: " + cause + ".",
        "Set spec.auth.oidc.issuerUrl to exactly the issuer in the provider's"
            + " /.well-known/openid-configuration.");
  }
}
