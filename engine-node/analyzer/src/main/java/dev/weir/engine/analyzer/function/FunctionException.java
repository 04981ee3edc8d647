package dev.weir.engine.analyzer.function;

import dev.weir.contracts.error.ErrorCode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A failure of a function of the {@link FunctionLibrary}. Only text passes through DuckDB, so the
 * SQLSTATE is the end of the message, and the hint is a second line. Macros raise it with {@code
 * weir_error}.
 */
public final class FunctionException extends RuntimeException {
  public static final String NOT_SUPPORTED = "0A000";
  public static final String STRING_TOO_LONG = "22001";
  public static final String OUT_OF_RANGE = "22003";
  public static final String NULL_NOT_ALLOWED = "22004";
  public static final String INVALID_DATETIME_FORMAT = "22007";
  public static final String DATETIME_OVERFLOW = "22008";
  public static final String INVALID_OFFSET = "22009";
  public static final String DIVISION_BY_ZERO = "22012";
  public static final String INVALID_REGULAR_EXPRESSION = "2201B";
  public static final String INVALID_POWER_ARGUMENT = "2201F";
  public static final String INVALID_BUCKET_ARGUMENT = "2201G";
  public static final String INVALID_PARAMETER = "22023";
  public static final String INVALID_ESCAPE = "22025";
  public static final String INVALID_TEXT = "22P02";
  public static final String NOT_NULL_VIOLATION = "23502";
  public static final String SYNTAX_ERROR = "42601";
  public static final String UNDEFINED_FUNCTION = "42883";
  public static final String LIMIT_EXCEEDED = "54000";

  private static final long serialVersionUID = 1L;
  private static final int QUOTED_LENGTH_MAX = 100;
  private static final String POSTGRES_ONLY = " in PostgreSQL)";
  private static final Pattern TEXT =
      Pattern.compile("(.*) \\(SQLSTATE (\\w{5})(?: in PostgreSQL)?\\)(?:\\R(.+))?\\s*");

  private final String sqlState;
  private final @Nullable String hint;

  public FunctionException(String sqlState, String message, @Nullable String hint) {
    super(message.replaceAll("\\R", " "), null, false, false);
    this.sqlState = sqlState;
    this.hint = hint;
  }

  public FunctionException(String sqlState, String message) {
    this(sqlState, message, null);
  }

  /** Reads the text of {@link #toString}; empty if it is the message of another error. */
  public static Optional<FunctionException> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new FunctionException(parts.group(2), parts.group(1), parts.group(3)))
        : Optional.empty();
  }

  /** Quotes a value for a message, and shortens a long one. */
  public static String quote(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    // The JDBC driver truncates an error that has characters outside the Basic Multilingual Plane.
    value
        .codePoints()
        .limit(QUOTED_LENGTH_MAX)
        .forEach(c -> quoted.append(Character.isBmpCodePoint(c) && c != 0 ? (char) c : '?'));
    return quoted.append(value.length() > QUOTED_LENGTH_MAX ? "…\"" : "\"").toString();
  }

  public String sqlState() {
    return sqlState;
  }

  public @Nullable String hint() {
    return hint;
  }

  public ErrorCode code() {
    return switch (sqlState) {
      case NOT_SUPPORTED -> ErrorCode.STATEMENT_NOT_SUPPORTED;
      case NOT_NULL_VIOLATION -> ErrorCode.NULL_NOT_ALLOWED;
      case UNDEFINED_FUNCTION -> ErrorCode.TYPE_MISMATCH;
      default -> ErrorCode.VALUE_ERROR;
    };
  }

  /**
   * Appends a SQLSTATE that applies only in PostgreSQL's dialect. Released clients of DuckDB's
   * dialect rely on the SQLSTATE of the error code.
   */
  public static String withPostgresState(String message, String sqlState) {
    return message.replaceAll("\\R", " ") + " (SQLSTATE " + sqlState + POSTGRES_ONLY;
  }

  /** Returns whether a message is a result of {@link #withPostgresState}. */
  public static boolean hasPostgresState(String message) {
    return message.endsWith(POSTGRES_ONLY);
  }

  /** Appends the SQLSTATE to a message. */
  public String withSqlState(String message) {
    return message + " (SQLSTATE " + sqlState + ")";
  }

  /** Returns the text that the JDBC driver passes to DuckDB. */
  @Override
  @SuppressWarnings("OverrideThrowableToString") // The text must not start with the class name.
  public String toString() {
    return withSqlState(String.valueOf(getMessage())) + (hint == null ? "" : "\n" + hint);
  }
}
