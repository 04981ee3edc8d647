package dev.weir.contracts.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import okhttp3.Headers;

/** An HTTP response that has been read completely. Immutable. */
public final class BufferedResponse {
  private static final String RETRY_AFTER = "Retry-After";

  private final int status;
  private final Headers headers;
  private final byte[] body;

  BufferedResponse(int status, Headers headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  public int status() {
    return status;
  }

  public Headers headers() {
    return headers;
  }

  public boolean isSuccessful() {
    return status >= 200 && status < 300;
  }

  /** Returns whether the status is that of a failure that a retry may overcome. */
  public boolean isTransient() {
    return status >= 500 || status == 429 || status == 408;
  }

  /** Parses Retry-After as seconds or as a date (RFC 9110). Empty if it is absent or malformed. */
  public Optional<Duration> retryAfter() {
    return headers.get(RETRY_AFTER) instanceof String value && value.matches("\\d{1,12}")
        ? Optional.of(Duration.ofSeconds(Long.parseLong(value)))
        : Optional.ofNullable(headers.getInstant(RETRY_AFTER))
            .map(date -> Duration.between(Instant.now(), date));
  }

  public String text() {
    return new String(body, UTF_8);
  }

  /** Parses the body; a missing node unless it is JSON. */
  public JsonNode json() {
    try {
      return JsonMappers.LENIENT.readTree(body);
    } catch (IOException mayQuoteSecret) {
      return MissingNode.getInstance();
    }
  }
}
