package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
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
 * @param id the session ID, which scopes temporary tables; empty if the client has no session
 * @param transaction the ID of the warehouse's transaction; empty outside a transaction
 * @param dialect the dialect of the statements
 */
record ClientSession(
    String namespace,
    long timeoutMillis,
    String cluster,
    String id,
    String transaction,
    SqlDialect dialect) {
  ClientSession withTransaction(String transactionId) {
    return new ClientSession(namespace, timeoutMillis, cluster, id, transactionId, dialect);
  }

  /**
   * Returns the settings for a statement that was prepared with these settings and runs now. The
   * client may have selected another cluster or begun another transaction in the meantime.
   */
  ClientSession continuedIn(ClientSession current) {
    return new ClientSession(
        namespace, timeoutMillis, current.cluster, current.id, current.transaction, dialect);
  }

  /** Returns the caller in this session and transaction. */
  Caller applyTo(Caller caller) {
    return caller
        .withSession(id.isEmpty() ? null : id)
        .withTransaction(transaction.isEmpty() ? null : transaction);
  }

  /**
   * Parses the name of a dialect. Returns DuckDB's for null or blank text.
   *
   * @throws WeirException BAD_REQUEST if there is no such dialect
   */
  static SqlDialect parseDialect(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return SqlDialect.DUCKDB;
    }
    return SqlDialect.find(text.strip())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "The header 'dialect' names no SQL dialect: " + text,
                    "Use duckdb or postgresql."));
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
