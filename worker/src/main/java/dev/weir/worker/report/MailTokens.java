package dev.weir.worker.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/**
 * Obtains OAuth2 access tokens for SMTP with the client credentials or refresh token grant (RFC
 * 6749, 4.4 and 6). The secret is read for every email, so changes take effect immediately.
 * Thread-safe.
 */
final class MailTokens {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Tokens are refreshed this long before they expire, so that they are still valid at login. */
  private static final Duration EXPIRY_MARGIN = Duration.ofMinutes(2);

  private static final long LIFETIME_SECONDS_MAX = Duration.ofDays(1).toSeconds();
  private static final int RESPONSE_BYTES_MAX = 1 << 20;
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");
  private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,40}");
  private static final String REFRESH_TOKEN = "refresh_token";

  private final SecretFolder secrets;
  private final InstantSource clock;
  private final BoundedHttpClient client = new BoundedHttpClient(TIMEOUT, RESPONSE_BYTES_MAX);

  /**
   * The OAuth2 token request that the mail secret currently defines. When it changes, the cached
   * tokens in the fields below are discarded.
   */
  private @Nullable Grant grant;

  private @Nullable String rotatedRefreshToken;
  private String accessToken = "";
  private Instant validUntil = Instant.MIN;

  private record Grant(HttpUrl url, Map<String, String> form) {}

  MailTokens(SecretFolder secrets, InstantSource clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Returns whether the secret configures OAuth2 instead of a password. */
  boolean isConfigured() {
    return find("tokenUrl").isPresent();
  }

  /**
   * Returns a valid access token, from the cache if possible.
   *
   * @throws WeirException UNAVAILABLE or INVALID_CONFIGURATION
   */
  synchronized String load() {
    Grant current = readGrant();
    if (!current.equals(grant)) {
      grant = current;
      rotatedRefreshToken = null;
      invalidate();
    }
    if (!clock.instant().isBefore(validUntil)) {
      Instant requested = clock.instant();
      JsonNode response = request(current);
      accessToken = response.path("access_token").asText();
      long lifetime = Math.clamp(response.path("expires_in").asLong(), 0, LIFETIME_SECONDS_MAX);
      validUntil = requested.plusSeconds(lifetime).minus(EXPIRY_MARGIN);
      if (current.form().containsKey(REFRESH_TOKEN) && response.hasNonNull(REFRESH_TOKEN)) {
        rotatedRefreshToken = response.get(REFRESH_TOKEN).asText();
      }
    }
    return accessToken;
  }

  /** Discards the cached token, for example after the mail server rejected it. */
  synchronized void invalidate() {
    validUntil = Instant.MIN;
  }

  private Grant readGrant() {
    HttpUrl url = HttpUrl.parse(secrets.require(MailSender.SECRET, "tokenUrl"));
    if (url == null || !(url.isHttps() || LOOPBACK.contains(url.host()))) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The key tokenUrl of the secret \"mail\" is not an https:// URL.",
          "Set tokenUrl in the secret \"mail\" to the token endpoint of the identity provider.");
    }
    Map<String, String> form = new LinkedHashMap<>();
    form.put("client_id", secrets.require(MailSender.SECRET, "clientId"));
    Optional<String> refreshToken = find("refreshToken");
    if (refreshToken.isPresent()) {
      form.put("grant_type", REFRESH_TOKEN);
      form.put(REFRESH_TOKEN, refreshToken.get());
      find("clientSecret").ifPresent(secret -> form.put("client_secret", secret));
    } else {
      form.put("grant_type", "client_credentials");
      form.put("client_secret", secrets.require(MailSender.SECRET, "clientSecret"));
    }
    find("scope").ifPresent(scope -> form.put("scope", scope));
    return new Grant(url, form);
  }

  private Optional<String> find(String key) {
    return secrets.find(MailSender.SECRET, key).filter(value -> !value.isEmpty());
  }

  private JsonNode request(Grant current) {
    Map<String, String> fields = new LinkedHashMap<>(current.form());
    if (rotatedRefreshToken != null) {
      fields.put(REFRESH_TOKEN, rotatedRefreshToken);
    }
    FormBody.Builder form = new FormBody.Builder();
    fields.forEach(form::add);
    String endpoint = "The token endpoint at " + current.url().host();
    Request request = new Request.Builder().url(current.url()).post(form.build()).build();
    try {
      BufferedResponse response = client.send(request);
      JsonNode body = response.json();
      if (response.isSuccessful() && body.path("access_token").isTextual()) {
        return body;
      }
      // Report only the error code, because the rest of the response could contain a credential.
      String error = body.path("error").asText();
      String message =
          endpoint
              + " issued no access token: status "
              + response.status()
              + (ERROR_CODE.matcher(error).matches() ? ", " + error + "." : ".");
      throw response.isTransient()
          ? new WeirException(
              ErrorCode.UNAVAILABLE,
              message,
              "Delivery is retried automatically.",
              response.retryAfter().map(DeliveryRetries.RetryAfter::new).orElse(null))
          : new WeirException(
              ErrorCode.INVALID_CONFIGURATION,
              message,
              "Check tokenUrl, clientId, clientSecret, scope and refreshToken in the secret"
                  + " \"mail\"; the client secret or refresh token may have expired.");
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          endpoint + " is not responding: " + BoundedHttpClient.describe(e) + ".",
          "Delivery is retried automatically.",
          e);
    }
  }
}
