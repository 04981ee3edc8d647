package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What failures of databases outside mean. Neither user nor password is ever in them, nor in a
 * cause: a log would print it. Pure.
 */
final class OutsideFailures {
  private OutsideFailures() {}

  /**
   * By the states that SQL gives failures.
   *
   * @param properties with what must not be told
   */
  static WeirException of(ConnectionSettings settings, SQLException e, Properties properties) {
    String state = settings.type().dialect().state(e);
    String text = text(e, properties);
    String database = "the database of the connection " + settings.name();
    if (state.startsWith("28")) {
      return failure(
          ErrorCode.UNAVAILABLE,
          database + " refuses the user or the password: " + text,
          "Correct the secret " + settings.secret() + "; it is read each time.");
    }
    if (state.startsWith("22")) {
      return failure(
          ErrorCode.VALUE_ERROR,
          "a value in " + database + " cannot be read: " + text,
          "Exclude the row with a filter, or convert the column in a view in the database.");
    }
    return switch (state) {
      case "42P01", "42S02", "3F000" ->
          failure(
              ErrorCode.TABLE_NOT_FOUND,
              "the table is gone from " + database + ": " + text,
              "Apply the Connection again, so that the catalog has what is there now.");
      case "42703", "42S22" ->
          failure(
              ErrorCode.COLUMN_NOT_FOUND,
              "a column is gone from " + database + ": " + text,
              "Apply the Connection again, so that the catalog has what is there now.");
      case "42501" ->
          failure(
              ErrorCode.PERMISSION_DENIED,
              database + " does not let its user read: " + text,
              "Give the user of the secret the right to SELECT there.");
      case "57014" ->
          failure(
              ErrorCode.DEADLINE_EXCEEDED,
              database + " stopped the query: " + text,
              "Filter by columns of the table, or raise the limit there.");
      default ->
          failure(
              ErrorCode.UNAVAILABLE,
              database + " cannot be read: " + text,
              state.startsWith("08")
                  ? "Check host, port and requireTls, and whether this machine may reach them."
                  : null);
    };
  }

  /** It did not answer in time. */
  static WeirException late(ConnectionSettings settings, long millis) {
    return failure(
        ErrorCode.DEADLINE_EXCEEDED,
        "the database of the connection "
            + settings.name()
            + " has not answered within "
            + Math.max(1, millis / 1_000)
            + " s",
        "Filter by columns of the table, give the connection more timeoutSeconds, or see whether"
            + " the database hangs.");
  }

  /** All its connections are in use. */
  static WeirException busy(ConnectionSettings settings) {
    return failure(
        ErrorCode.QUEUE_FULL,
        "the connection " + settings.name() + " is used by as many queries as it takes",
        "Try again in a moment, or give it more connectionsMax.");
  }

  private static WeirException failure(ErrorCode code, String message, @Nullable String hint) {
    return new WeirException(code, message, hint);
  }

  private static String text(SQLException e, Properties properties) {
    String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    for (String key : List.of("user", "password")) {
      String hidden = properties.getProperty(key, "");
      if (!hidden.isEmpty()) {
        text =
            text.replaceAll(
                "(?<![\\p{L}\\p{N}_])" + Pattern.quote(hidden) + "(?![\\p{L}\\p{N}_])", "…");
      }
    }
    return text;
  }
}
