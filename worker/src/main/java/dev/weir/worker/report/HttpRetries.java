package dev.weir.worker.report;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Reads from an HTTP response whether and when to retry (RFC 9110). */
final class HttpRetries {
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final String RETRY_AFTER = "Retry-After";
  private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

  private HttpRetries() {}

  static boolean isTemporary(Response response) {
    int status = response.code();
    return status >= 500 || status == TOO_MANY_REQUESTS || status == REQUEST_TIMEOUT;
  }

  /** Parses Retry-After as seconds or as a date. Returns null if it is absent or malformed. */
  static DeliveryRetries.@Nullable RetryAfter findRetryAfter(Response response) {
    String value = response.header(RETRY_AFTER);
    if (value != null && SECONDS.matcher(value).matches()) {
      return new DeliveryRetries.RetryAfter(Duration.ofSeconds(Long.parseLong(value)));
    }
    Instant date = response.headers().getInstant(RETRY_AFTER);
    Instant received = Instant.ofEpochMilli(response.receivedResponseAtMillis());
    return date == null ? null : new DeliveryRetries.RetryAfter(Duration.between(received, date));
  }
}
