package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The settings that apply to all statements of a Flight SQL client.
 *
 * @param namespace namespace for unqualified names; empty for the default
 * @param timeoutMillis statement timeout; 0 for the server's limit
 * @param cluster the ComputeCluster that runs the queries; empty for the default
 */
record ClientSession(String namespace, long timeoutMillis, String cluster) {
  ClientSession withCluster(String name) {
    return new ClientSession(namespace, timeoutMillis, name);
  }

  /**
   * Parses a duration such as {@code 90s} or {@code 1h30m}. Returns 0 for null or blank text.
   *
   * @throws WeirException BAD_REQUEST if the duration is invalid
   */
  static long millis(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return 0;
    }
    try {
      long millis = Duration.parse("PT" + text.strip().toUpperCase(Locale.ROOT)).toMillis();
      if (millis > 0) {
        return millis;
      }
    } catch (DateTimeParseException malformed) {
      // An invalid duration is reported by the exception below.
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "The header 'statement_timeout' is not a valid duration: " + text,
        "Use a duration such as 90s, 30m or 1h30m.");
  }
}
