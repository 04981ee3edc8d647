package dev.weir.engine.federation.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.config.TrustedCertificates;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.lake.CatalogSettings;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.s3.SigV4Signer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/**
 * Sends authenticated requests to a connection's catalog. It follows no redirect, so credentials
 * reach only the configured URLs. Thread-safe.
 */
final class CatalogHttp {
  private static final int RESPONSE_BYTES_MAX = 64 << 20;
  private static final int MESSAGE_LENGTH_MAX = 300;
  private static final int REQUEST_SECONDS_MAX = 30;
  private static final int DEFAULT_TOKEN_SECONDS = 3_600;

  /** The protocol uses 419 for an expired token. */
  private static final Set<Integer> UNAUTHENTICATED = Set.of(401, 419);

  private static final RetryPolicy<Response> RETRY_OVERLOAD =
      RetryPolicy.<Response>builder()
          .handleIf(
              (response, failure) ->
                  failure == null && Set.of(429, 500, 502, 503, 504).contains(response.status()))
          .withMaxAttempts(4)
          .withBackoff(100, 1_000, ChronoUnit.MILLIS)
          .withJitter(0.25)
          .build();

  /** A response. The body is a missing node unless it is JSON. */
  record Response(int status, JsonNode body) {}

  private record AccessToken(String value, ConnectionCredentials issuedFor, Instant renewAt) {}

  private final ConnectionSettings settings;
  private final CatalogSettings catalog;
  private final ExternalDatabases secrets;
  private volatile @Nullable AccessToken token;

  // Guarded by this.
  private @Nullable BoundedHttpClient client;
  private String trusted = "";

  CatalogHttp(ConnectionSettings settings, ExternalDatabases secrets) {
    this.settings = settings;
    this.catalog = Objects.requireNonNull(settings.catalog());
    this.secrets = secrets;
  }

  /**
   * Sends a GET request.
   *
   * @param path the encoded path below {@code /v1/}
   * @throws WeirException UNAVAILABLE if there is no response, CANCELLED
   */
  Response get(String path, Map<String, String> query, Map<String, String> headers) {
    ConnectionCredentials keys = secrets.credentials(settings);
    HttpUrl.Builder address = url(catalog.uri() + "/v1/" + path).newBuilder();
    new TreeMap<>(query).forEach(address::addQueryParameter);
    HttpUrl url = address.build();
    Response response = send(authorized(url, headers, keys), keys);
    if (catalog.auth() == CatalogSettings.Auth.OAUTH2
        && UNAUTHENTICATED.contains(response.status())) {
      token = null;
      response = send(authorized(url, headers, keys), keys);
    }
    return response;
  }

  /**
   * Returns the body of a successful response.
   *
   * @param action the request, such as "listing the namespaces"
   * @throws WeirException PERMISSION_DENIED, UNAVAILABLE
   */
  JsonNode require(Response response, String action) {
    JsonNode body = response.body();
    if (response.status() == 200 && body.isObject()) {
      return body;
    }
    String detail =
        Stream.of("/error/message", "/error_description", "/message", "/error")
            .map(pointer -> body.at(pointer).asText(""))
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("the response is not that of an Iceberg REST catalog");
    if (token instanceof AccessToken current) {
      detail = detail.replace(current.value(), "***");
    }
    boolean denied = response.status() == 403 || UNAUTHENTICATED.contains(response.status());
    throw new WeirException(
        denied ? ErrorCode.PERMISSION_DENIED : ErrorCode.UNAVAILABLE,
        "%s failed in the catalog of the connection %s with HTTP status %d: %s"
            .formatted(
                action,
                settings.name(),
                response.status(),
                Excerpts.of(secrets.credentials(settings).redact(detail), MESSAGE_LENGTH_MAX)),
        denied
            ? "Check the connection's credentials, and their privileges in that catalog."
            : "Check the connection's catalog settings and the state of the server.");
  }

  /** Returns the error for a catalog that is unreachable or violates the protocol. */
  WeirException unavailable(String problem) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "the catalog of the connection " + settings.name() + " " + problem,
        "Check the connection's catalog settings and the state of the server.");
  }

  private Request authorized(HttpUrl url, Map<String, String> headers, ConnectionCredentials keys) {
    Map<String, String> authorization =
        switch (catalog.auth()) {
          case NONE -> Map.of();
          case BEARER -> Map.of("Authorization", "Bearer " + keys.require(CredentialKeys.TOKEN));
          case OAUTH2 -> Map.of("Authorization", "Bearer " + accessToken(keys));
          case SIGV4 ->
              new SigV4Signer(catalog.signingName(), catalog.signingRegion())
                  .signHeaders(url.uri(), accessKey(keys), Instant.now());
        };
    Request.Builder request = new Request.Builder().url(url).header("Accept", "application/json");
    headers.forEach(request::header);
    try {
      authorization.forEach(request::header);
    } catch (IllegalArgumentException quotesSecret) {
      throw unavailable("has credentials with characters that an HTTP header cannot contain");
    }
    return request.build();
  }

  private static StoreCredentials.AccessKey accessKey(ConnectionCredentials keys) {
    return new StoreCredentials.AccessKey(
        keys.require(CredentialKeys.ACCESS_KEY_ID),
        keys.require(CredentialKeys.SECRET_ACCESS_KEY),
        keys.find(CredentialKeys.SESSION_TOKEN).orElse(null));
  }

  private HttpUrl url(String text) {
    if (HttpUrl.parse(text) instanceof HttpUrl url) {
      return url;
    }
    throw unavailable("has an invalid URL");
  }

  /** Uses the client credentials grant, and renews the token after half of its lifetime. */
  private String accessToken(ConnectionCredentials keys) {
    if (token instanceof AccessToken cached
        && cached.issuedFor().equals(keys)
        && Instant.now().isBefore(cached.renewAt())) {
      return cached.value();
    }
    FormBody.Builder fields = new FormBody.Builder();
    fields.add("grant_type", "client_credentials");
    fields.add("client_id", keys.require(CredentialKeys.CLIENT_ID));
    fields.add("client_secret", keys.require(CredentialKeys.CLIENT_SECRET));
    if (catalog.scope() != null) {
      fields.add("scope", catalog.scope());
    }
    Request request =
        new Request.Builder().url(url(catalog.tokenEndpoint())).post(fields.build()).build();
    JsonNode issued = require(send(request, keys), "requesting an access token");
    String value = issued.path("access_token").asText("");
    if (value.isEmpty()) {
      throw unavailable("issued no access token");
    }
    token =
        new AccessToken(
            value,
            keys,
            Instant.now().plusSeconds(issued.path("expires_in").asInt(DEFAULT_TOKEN_SECONDS) / 2));
    return value;
  }

  private Response send(Request request, ConnectionCredentials keys) {
    try {
      return Failsafe.with(RETRY_OVERLOAD).get(() -> sendOnce(request, keys));
    } catch (FailsafeException interrupted) {
      throw new WeirException(
          ErrorCode.CANCELLED, "the request to the catalog was interrupted", null, interrupted);
    }
  }

  private Response sendOnce(Request request, ConnectionCredentials keys) throws IOException {
    try {
      BufferedResponse response = client(keys.find(CredentialKeys.CA).orElse("")).send(request);
      return new Response(response.status(), response.json());
    } catch (IOException failure) {
      if (Thread.currentThread().isInterrupted()) {
        throw failure;
      }
      throw unavailable("is unreachable: " + BoundedHttpClient.describe(failure));
    }
  }

  /** The client is cached, because connections are reused only with the same TLS context. */
  private synchronized BoundedHttpClient client(String certificates) {
    if (client == null || !trusted.equals(certificates)) {
      Duration timeout =
          Duration.ofSeconds(Math.min(settings.timeoutSeconds(), REQUEST_SECONDS_MAX));
      BoundedHttpClient plain = new BoundedHttpClient(timeout, RESPONSE_BYTES_MAX);
      client = certificates.isEmpty() ? plain : plain.trusting(parse(certificates));
      trusted = certificates;
    }
    return client;
  }

  private TrustManagerFactory parse(String certificates) {
    try {
      return TrustedCertificates.parse(new ByteArrayInputStream(certificates.getBytes(UTF_8)));
    } catch (IOException | GeneralSecurityException failure) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "ca.crt of the connection " + settings.name() + " contains no readable certificates",
          "Provide the catalog's CA certificate in PEM format.",
          failure);
    }
  }
}
