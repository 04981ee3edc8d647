package dev.weir.engine.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.TrustedCertificates;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import dev.weir.engine.federation.ExternalDatabases;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import okhttp3.Request;

/**
 * An HTTP service that a Kafka Stream depends on. Blocked addresses are refused, redirects are not
 * followed, and no failure quotes a response, which could contain a credential.
 */
final class JsonEndpoint {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final int RESPONSE_BYTES_MAX = 4 << 20;
  private static final BoundedHttpClient GUARDED =
      new BoundedHttpClient(TIMEOUT, RESPONSE_BYTES_MAX)
          .resolvingWith(host -> List.of(ExternalDatabases.resolveAllowed(host)));

  private final String name;
  private final String hint;
  private final BoundedHttpClient client;

  /**
   * @param name the service in messages, such as {@code the schema registry}
   * @param trusted the PEM certificates that replace the default CAs
   */
  JsonEndpoint(String name, String hint, Optional<String> trusted) {
    this.name = name;
    this.hint = hint;
    this.client = trusted.map(this::trusting).orElse(GUARDED);
  }

  private BoundedHttpClient trusting(String pem) {
    try {
      return GUARDED.trusting(
          TrustedCertificates.parse(new ByteArrayInputStream(pem.getBytes(UTF_8))));
    } catch (IOException | GeneralSecurityException e) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "ca.crt in the secret for " + name + " has no valid certificate",
          "Store the CA certificate in PEM format.");
    }
  }

  /**
   * Sends a request, and returns a response that has a string in the field {@code required}.
   *
   * @param wanted the requested object in messages
   * @throws WeirException UNAVAILABLE if a retry may succeed
   */
  JsonNode call(Request request, String wanted, String required) {
    String failed = "cannot get %s from %s at %s: ".formatted(wanted, name, request.url().host());
    BufferedResponse response;
    try {
      response = client.send(request);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          failed
              + BoundedHttpClient.describe(e)
              + (e instanceof SSLException ? "; a private CA needs ca.crt in the secret" : ""),
          hint);
    }
    if (!response.isSuccessful()) {
      throw new WeirException(code(response), failed + "status " + response.status(), hint);
    }
    JsonNode body = response.json();
    if (!body.path(required).isTextual()) {
      String problem = body.isMissingNode() ? "is not JSON" : "has no " + required;
      throw new WeirException(ErrorCode.UNAVAILABLE, failed + "the response " + problem, hint);
    }
    return body;
  }

  private static ErrorCode code(BufferedResponse response) {
    return switch (response.status()) {
      case 401 -> ErrorCode.UNAUTHENTICATED;
      case 403 -> ErrorCode.PERMISSION_DENIED;
      case 404 -> ErrorCode.RESOURCE_NOT_FOUND;
      default -> response.isTransient() ? ErrorCode.UNAVAILABLE : ErrorCode.INVALID_RESOURCE;
    };
  }
}
