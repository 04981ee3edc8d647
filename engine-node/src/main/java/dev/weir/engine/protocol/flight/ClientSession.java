package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a client says for all of its statements.
 *
 * @param namespace where unqualified names are looked up; empty: the default
 * @param timeoutMillis that a statement may take; 0: as long as the server allows
 * @param cluster the ComputeCluster that runs the queries; empty: the default
 */
record ClientSession(String namespace, long timeoutMillis, String cluster) {
  ClientSession withCluster(String name) {
    return new ClientSession(namespace, timeoutMillis, name);
  }

  /**
   * A time such as {@code 90s} or {@code 1h30m}; 0 for null.
   *
   * @throws WeirException BAD_REQUEST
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
      // Told below.
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "The header 'statement_timeout' is no length of time: " + text,
        "Write it as 90s, 30m or 1h30m.");
  }
}
