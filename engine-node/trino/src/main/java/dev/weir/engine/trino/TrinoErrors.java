package dev.weir.engine.trino;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.sql.EditedText;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the errors of one statement to Weir's codes.
 *
 * @param sql the user's text
 * @param sent the text that Trino receives
 * @param hidesValues whether a row filter or column mask applies
 */
record TrinoErrors(String sql, EditedText sent, boolean hidesValues) {
  static final String DIALECT_HINT =
      "This cluster uses Trino's SQL dialect, not DuckDB's. Write the statement for Trino, or use a native cluster.";

  private static final Pattern LOCATION_PREFIX = Pattern.compile("^line \\d+:\\d+: ");
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]+|\"[^\"]*\"|'[^']*'");

  /** The errors with which Trino reports a lost node or a failed call to a gateway. */
  private static final Set<String> TRANSIENT =
      Set.of(
          "ABANDONED_TASK",
          "ICEBERG_CATALOG_ERROR",
          "NO_NODES_AVAILABLE",
          "PAGE_TRANSPORT_ERROR",
          "PAGE_TRANSPORT_TIMEOUT",
          "REMOTE_HOST_GONE",
          "REMOTE_TASK_ERROR",
          "REMOTE_TASK_FAILED",
          "REMOTE_TASK_MISMATCH",
          "SERVER_SHUTTING_DOWN",
          "SERVER_STARTING_UP",
          "TOO_MANY_REQUESTS_FAILED");

  /** The errors whose messages never quote a value of a table. */
  private static final Set<ErrorCode> WITHOUT_VALUES =
      Set.of(
          ErrorCode.CANCELLED,
          ErrorCode.DEADLINE_EXCEEDED,
          ErrorCode.OUT_OF_MEMORY,
          ErrorCode.PERMISSION_DENIED);

  /** Returns the mapping for one of Weir's own statements. */
  static TrinoErrors of(String sql) {
    return new TrinoErrors(sql, EditedText.of(sql, List.of()), false);
  }

  /** Returns whether running the query again may succeed. */
  static boolean isTransient(JsonNode error) {
    return TRANSIENT.contains(error.path("errorName").asText())
        || error.path("failureInfo").path("type").asText().contains("OpaQueryException");
  }

  /** Converts the {@code error} field of a response. */
  WeirException convert(JsonNode error, String message) {
    JsonNode location = error.path("errorLocation");
    SourcePosition position = null;
    if (location.isObject()) {
      int index =
          new CodePoints(sent.text())
              .index(location.path("lineNumber").asInt(), location.path("columnNumber").asInt());
      position = position(sql, sent.toOriginal(index));
    }
    String name = error.path("errorName").asText();
    ErrorCode code = code(name, error.path("errorType").asText());
    // Only the errors of analysis have a location. The others may quote a hidden row.
    if (hidesValues && position == null && !WITHOUT_VALUES.contains(code)) {
      return new WeirException(
          code,
          "Trino reported "
              + name
              + "; its message is hidden, because a row filter or a column mask applies",
          hint(code, name));
    }
    return new WeirException(
        code, LOCATION_PREFIX.matcher(message).replaceFirst(""), hint(code, name), position, null);
  }

  /** Returns the position of the word that starts at an index. */
  static SourcePosition position(String sql, int index) {
    int start = Math.clamp(index, 0, sql.length());
    Matcher word = WORD.matcher(sql).region(start, sql.length());
    return new SourceText(sql).position(start, word.lookingAt() ? word.end() : start + 1);
  }

  private static ErrorCode code(String name, String type) {
    return switch (name) {
      case "COLUMN_NOT_FOUND", "AMBIGUOUS_NAME" -> ErrorCode.COLUMN_NOT_FOUND;
      case "TABLE_NOT_FOUND", "SCHEMA_NOT_FOUND" -> ErrorCode.TABLE_NOT_FOUND;
      case "TYPE_MISMATCH", "TYPE_NOT_FOUND", "OPERATOR_NOT_FOUND" -> ErrorCode.TYPE_MISMATCH;
      case "PERMISSION_DENIED", "INVALID_ROW_FILTER", "INVALID_COLUMN_MASK" ->
          ErrorCode.PERMISSION_DENIED;
      case "DIVISION_BY_ZERO",
          "GENERIC_USER_ERROR",
          "INVALID_CAST_ARGUMENT",
          "INVALID_FUNCTION_ARGUMENT",
          "INVALID_LITERAL",
          "NUMERIC_VALUE_OUT_OF_RANGE",
          "SUBQUERY_MULTIPLE_ROWS" ->
          ErrorCode.VALUE_ERROR;
      case "NOT_SUPPORTED", "UNSUPPORTED_SUBQUERY", "QUERY_HAS_TOO_MANY_STAGES" ->
          ErrorCode.STATEMENT_NOT_SUPPORTED;
      case "QUERY_TEXT_TOO_LARGE" -> ErrorCode.STATEMENT_TOO_LARGE;
      case "CLUSTER_OUT_OF_MEMORY",
          "EXCEEDED_FUNCTION_MEMORY_LIMIT",
          "EXCEEDED_GLOBAL_MEMORY_LIMIT",
          "EXCEEDED_LOCAL_MEMORY_LIMIT",
          "EXCEEDED_SPILL_LIMIT",
          "OUT_OF_SPILL_SPACE" ->
          ErrorCode.OUT_OF_MEMORY;
      case "EXCEEDED_TIME_LIMIT", "EXCEEDED_CPU_LIMIT" -> ErrorCode.DEADLINE_EXCEEDED;
      case "QUERY_QUEUE_FULL" -> ErrorCode.QUEUE_FULL;
      case "USER_CANCELED", "ADMINISTRATIVELY_KILLED", "ABANDONED_QUERY" -> ErrorCode.CANCELLED;
      case "INVALID_SESSION_PROPERTY", "CATALOG_NOT_FOUND" -> ErrorCode.INVALID_CONFIGURATION;
      case "ICEBERG_BAD_DATA", "ICEBERG_INVALID_METADATA", "ICEBERG_MISSING_DATA" ->
          ErrorCode.CORRUPT_DATA_FILE;
      default ->
          switch (type) {
            case "USER_ERROR" -> ErrorCode.SYNTAX_ERROR;
            case "INSUFFICIENT_RESOURCES", "EXTERNAL" -> ErrorCode.UNAVAILABLE;
            default -> ErrorCode.INTERNAL;
          };
    };
  }

  private static String hint(ErrorCode code, String name) {
    return switch (code) {
      case SYNTAX_ERROR, TYPE_MISMATCH, COLUMN_NOT_FOUND, STATEMENT_NOT_SUPPORTED -> DIALECT_HINT;
      case VALUE_ERROR ->
          "Correct the value, or wrap the expression in Trino's try(…) to get NULL.";
      case PERMISSION_DENIED ->
          "Use a native cluster, or ask an administrator to check your grants.";
      case STATEMENT_TOO_LARGE ->
          "Load long lists of values into a table and join with that table.";
      case OUT_OF_MEMORY ->
          "Read fewer rows or columns, or give the cluster more workers or memory.";
      case DEADLINE_EXCEEDED -> "Read less data, or increase the statement timeout.";
      case QUEUE_FULL -> "Try again later.";
      case CANCELLED -> "Run the query again, and fetch its rows without long pauses.";
      default ->
          "Trino reported " + name + ". Check the cluster's status and the log of its coordinator.";
    };
  }
}
