package dev.weir.meta.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.config.TrustedCertificates;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import dev.weir.contracts.meta.v1.OidcSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the identity provider. While the provider fails, only one request at a time
 * waits for it and the others fail at once, so that it cannot occupy the server's threads.
 * Thread-safe.
 */
final class ProviderHttp {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderHttp.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration OPTIONAL_TIMEOUT = Duration.ofSeconds(2);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;
  private static final int SERVER_ERROR = 500;

  private final OidcSettings settings;
  private final SecretFolder secrets;
  private final AtomicBoolean probing = new AtomicBoolean();

  /** The cause of the last request's failure; empty if it succeeded. */
  private volatile String failure = "";

  ProviderHttp(OidcSettings settings, SecretFolder secrets) {
    this.settings = settings;
    this.secrets = secrets;
  }

  /**
   * Returns a response with a status below 500.
   *
   * @throws WeirException UNAVAILABLE; INVALID_CONFIGURATION if the CA is missing or unreadable
   */
  HTTPResponse send(HTTPRequest request) {
    String known = failure;
    if (known.isEmpty()) {
      return exchange(request);
    }
    if (!probing.compareAndSet(false, true)) {
      throw unavailable(known);
    }
    try {
      return exchange(request);
    } finally {
      probing.set(false);
    }
  }

  /**
   * Sends a request to an endpoint that possibly only browsers can reach, so a failure does not
   * count as an outage.
   */
  Optional<HTTPResponse> trySend(HTTPRequest request) {
    try {
      return Optional.of(exchange(request, OPTIONAL_TIMEOUT, this::unavailable));
    } catch (WeirException unreachable) {
      return Optional.empty();
    }
  }

  /**
   * Reads a key of a Secret. It is read for each request, so a new value needs no restart.
   *
   * @param field the field of {@code spec.auth.oidc} that references the key
   */
  String secret(String field, OidcSettings.SecretKey key) {
    return secrets.find(key.getName(), key.getKey()).orElseThrow(() -> missing(field, key));
  }

  private HTTPResponse exchange(HTTPRequest request) {
    HTTPResponse response = exchange(request, TIMEOUT, this::failed);
    failure = "";
    return response;
  }

  private HTTPResponse exchange(
      HTTPRequest request, Duration timeout, Function<String, WeirException> failed) {
    BufferedResponse received;
    try {
      received = client(timeout).send(convert(request));
    } catch (IOException e) {
      throw Thread.currentThread().isInterrupted()
          ? unavailable("the request was interrupted")
          : failed.apply(BoundedHttpClient.describe(e));
    }
    if (received.status() >= SERVER_ERROR) {
      throw failed.apply("it returned HTTP status " + received.status());
    }
    HTTPResponse response = new HTTPResponse(received.status());
    received
        .headers()
        .toMultimap()
        .forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
    response.setBody(received.text());
    return response;
  }

  private static Request convert(HTTPRequest request) {
    Request.Builder converted =
        new Request.Builder().url(request.getURL()).header("Accept", "application/json");
    if (request.getMethod() == HTTPRequest.Method.POST) {
      converted.post(RequestBody.create(request.getBody().getBytes(UTF_8)));
    }
    request
        .getHeaderMap()
        .forEach((name, values) -> values.forEach(value -> converted.addHeader(name, value)));
    return converted.build();
  }

  private BoundedHttpClient client(Duration timeout) {
    BoundedHttpClient client = new BoundedHttpClient(timeout, RESPONSE_BYTES_MAX);
    if (!settings.hasCa()) {
      return client;
    }
    OidcSettings.SecretKey ca = settings.getCa();
    Path file =
        secrets.path(ca.getName(), ca.getKey()).orElseThrow(() -> missing("caSecretRef", ca));
    return client.trusting(TrustedCertificates.read(file));
  }

  private WeirException failed(String cause) {
    if (failure.isEmpty()) {
      LOG.warn("identity provider unavailable: issuer={} cause={}", settings.getIssuerUrl(), cause);
    }
    failure = cause;
    return unavailable(cause);
  }

  private WeirException unavailable(String cause) {
    return ProviderOutage.error(
        "The identity provider " + settings.getIssuerUrl() + " is unavailable: " + cause + ".",
        "Try again later, or use an API token. If the error persists, check"
            + " spec.auth.oidc.issuerUrl and, for a private CA, spec.auth.oidc.caSecretRef.",
        null);
  }

  private static WeirException missing(String field, OidcSettings.SecretKey key) {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "spec.auth.oidc.%s: key \"%s\" of Secret \"%s\" does not exist."
            .formatted(field, key.getKey(), key.getName()),
        "Create the Secret; pods see it within about a minute. In standalone mode, write the value"
            + " to secrets/%s/%s in the data directory.".formatted(key.getName(), key.getKey()));
  }
}
