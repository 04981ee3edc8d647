package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.config.ComputeVolume;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.parse.DepthErrors;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates DuckDB errors to Weir errors based on DuckDB's exception type. Stateless. */
public final class DuckErrors {
  /** The hint for a lack of the node's memory, on which the limits of a cluster have no effect. */
  public static final String NODE_MEMORY_HINT =
      "Compute shorter lists and strings, read fewer rows or columns, or give the node more memory.";

  /** Matches file paths, whose directories must not be exposed to users. */
  private static final Pattern PATHS = Pattern.compile("(?:[A-Za-z]:)?/[^\\s'\"]*/([^\\s'\"/]+)");

  /** Matches the Parquet reader's messages for corrupt pages. */
  private static final Pattern UNREADABLE =
      Pattern.compile("TProtocolException|[Dd]ecompression fail");

  /** Matches the messages for memory that the operating system or the memory guard refused. */
  private static final Pattern FAILED_ALLOCATION =
      Pattern.compile("^Allocation failure|\\(bad allocation\\)");

  /** The same for the export to Arrow, whose errors have no type. */
  private static final Pattern FAILED_EXPORT_ALLOCATION =
      Pattern.compile("message=(Out of Memory Error: ArrowBuffer|std::bad_alloc)");

  private static final String HIDDEN_VALUE = "a value cannot be converted or computed";

  /** Names the parameter of a lambda in Weir's macros, which is not one of the user's columns. */
  private static final Pattern LAMBDA_SOURCE =
      Pattern.compile(" when casting from source column _pg_\\w+$");

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");
  private static final int SUGGESTED_LENGTH_MIN = 3;

  private DuckErrors() {}

  /**
   * Maps a byte range of the SQL that DuckDB ran to a position in the user's original statement.
   */
  @FunctionalInterface
  public interface PositionMapper {
    @Nullable SourcePosition at(int byteOffset, int byteLength);
  }

  /** Translates the error of an internal statement, whose positions mean nothing to the user. */
  public static WeirException plain(SQLException e) {
    return of(e, (offset, length) -> null, false);
  }

  /**
   * Translates the error of a user's statement.
   *
   * @param positions maps error positions to the user's text
   * @param hideValues true if a policy hides rows or values from the caller, in which case messages
   *     must not contain data values
   */
  public static WeirException of(SQLException e, PositionMapper positions, boolean hideValues) {
    EngineError error = EngineError.of(e);
    String type = error.type();
    String raw = error.message();
    if (isFailedAllocation(error)) {
      return nodeMemoryExceeded(e);
    }
    if (type.isEmpty()) {
      return new WeirException(ErrorCode.INTERNAL, "the SQL engine failed: " + raw, null, e);
    }
    if (exceedsSpillLimit(error)) {
      return spillLimitExceeded(e);
    }
    if (raw.equals(LiveRowFunction.FAILURE)) {
      return DeleteBitmap.unreadable(e);
    }
    if (DepthErrors.matches(raw)) {
      return DepthErrors.tooDeep();
    }
    FunctionException raised = error.findRaised().orElse(null);
    if (raised != null) {
      String message = hideValues ? HIDDEN_VALUE : String.valueOf(raised.getMessage());
      return new WeirException(
          raised.code(), raised.withSqlState(message), hideValues ? null : raised.hint(), e);
    }
    ErrorCode code = code(type, error, raw);
    // The first line is the error. Later lines list candidates, which become the hint.
    String line = LAMBDA_SOURCE.matcher(raw.lines().findFirst().orElse(raw)).replaceFirst("");
    String message = PATHS.matcher(line).replaceAll("$1");
    if (hideValues && (code == ErrorCode.VALUE_ERROR || code == ErrorCode.TYPE_MISMATCH)) {
      message = HIDDEN_VALUE;
    }
    return new WeirException(
        code, error.withSqlState(message), hint(code, raw), position(error, positions), e);
  }

  /** DuckDB has one error type for both memory and spill space, but names the setting. */
  public static boolean exceedsSpillLimit(EngineError error) {
    return error.type().equals("out of memory")
        && error.message().contains("max_temp_directory_size");
  }

  /** Returns the error for a statement that {@link #exceedsSpillLimit exceeds the spill limit}. */
  public static WeirException spillLimitExceeded(SQLException cause) {
    return new WeirException(
        ErrorCode.OUT_OF_MEMORY,
        "the statement exceeds its memory and the node's spill limit, which is the ComputeCluster's"
            + " spec.limits.spill or, by default on Kubernetes, "
            + ComputeVolume.SPILL_PERCENT
            + "% of its spec.cache.size",
        "Process fewer rows or columns, or raise that setting or the node's memory.",
        cause);
  }

  /** Returns whether a statement failed for lack of the node's memory, not of DuckDB's share. */
  public static boolean isFailedAllocation(WeirException failure) {
    return failure.getCause() instanceof SQLException cause
        && isFailedAllocation(EngineError.of(cause));
  }

  private static boolean isFailedAllocation(EngineError error) {
    return switch (error.type()) {
      case "out of memory" -> FAILED_ALLOCATION.matcher(error.message()).find();
      case "" -> FAILED_EXPORT_ALLOCATION.matcher(error.message()).find();
      default -> false;
    };
  }

  /** Returns DuckDB's error for a failed allocation, in place of one that the driver has lost. */
  public static SQLException failedAllocation(SQLException lost) {
    return new SQLException(
        "{\"exception_type\":\"Out of Memory\",\"exception_message\":\"Allocation failure\"}",
        lost);
  }

  /** Returns the error for a statement whose values do not fit the node's memory. */
  public static WeirException nodeMemoryExceeded(Exception cause) {
    return new WeirException(
        ErrorCode.OUT_OF_MEMORY,
        "the statement needs more memory than the node has free",
        NODE_MEMORY_HINT,
        cause);
  }

  private static ErrorCode code(String type, EngineError error, String message) {
    return switch (type) {
      case "parser", "syntax" -> ErrorCode.SYNTAX_ERROR;
      case "binder" -> binderCode(error, message);
      case "catalog" ->
          error.find("type").contains("Function")
              ? ErrorCode.FUNCTION_NOT_ALLOWED
              : ErrorCode.TABLE_NOT_FOUND;
      case "mismatch type", "type" -> ErrorCode.TYPE_MISMATCH;
      case "conversion",
          "out of range",
          "decimal",
          "divide by zero",
          "constraint",
          "parameter not resolved",
          "invalid type" ->
          ErrorCode.VALUE_ERROR;
      case "invalid input", "invalid" ->
          PATHS.matcher(message).find() || UNREADABLE.matcher(message).find()
              ? ErrorCode.CORRUPT_DATA_FILE
              : ErrorCode.VALUE_ERROR;
      case "out of memory", "object size" ->
          isDiskFull(message) ? ErrorCode.DISK_FULL : ErrorCode.OUT_OF_MEMORY;
      case "io", "serialization", "http" ->
          isDiskFull(message) ? ErrorCode.DISK_FULL : ErrorCode.CORRUPT_DATA_FILE;
      case "interrupt" -> ErrorCode.CANCELLED;
      case "permission" -> ErrorCode.PERMISSION_DENIED;
      case "not implemented", "expression", "dependency", "sequence", "transactioncontext" ->
          ErrorCode.STATEMENT_NOT_SUPPORTED;
      default -> ErrorCode.INTERNAL;
    };
  }

  private static ErrorCode binderCode(EngineError error, String message) {
    // The subtype is the last JSON field and is lost if the error is truncated, so also match the
    // message.
    if (error.find("error_subtype").equals("COLUMN_NOT_FOUND")
        || message.startsWith("Referenced column")
        || message.startsWith("Referenced table")
        || message.contains("does not have a column named")) {
      return ErrorCode.COLUMN_NOT_FOUND;
    }
    return message.contains("must appear in the GROUP BY") || message.contains("aggregate")
        ? ErrorCode.SYNTAX_ERROR
        : ErrorCode.TYPE_MISMATCH;
  }

  private static boolean isDiskFull(String message) {
    return message.contains("No space left");
  }

  private static @Nullable String hint(ErrorCode code, String message) {
    return switch (code) {
      case COLUMN_NOT_FOUND -> candidates(message);
      case TYPE_MISMATCH -> "Add a CAST so that the types match.";
      case OUT_OF_MEMORY ->
          "Read fewer rows or columns, or give the cluster more memory or spill space.";
      case DISK_FULL ->
          "Free up space on the disk that holds the spill directory, or read fewer rows.";
      case CORRUPT_DATA_FILE ->
          "A data file of the table is missing or corrupt. Restore the file, or read an"
              + " older snapshot with an AT clause.";
      default -> null;
    };
  }

  /**
   * Builds a "Did you mean" hint from the alternatives that DuckDB's message suggests for an
   * unknown name. The unknown name is the last quoted name on the message's first line.
   */
  private static @Nullable String candidates(String message) {
    List<String> unresolved = names(message.lines().findFirst().orElse(""));
    List<String> suggested =
        names(message.lines().filter(line -> line.startsWith("Candidate")).findFirst().orElse(""));
    // DuckDB suggests a match for every name, but its suggestions for very short names are noise.
    boolean guess = unresolved.isEmpty() || unresolved.getLast().length() < SUGGESTED_LENGTH_MIN;
    return suggested.isEmpty() || guess
        ? null
        : "Did you mean " + String.join(", ", suggested) + "?";
  }

  private static List<String> names(String line) {
    return QUOTED.matcher(line).results().map(name -> name.group(1)).toList();
  }

  private static @Nullable SourcePosition position(EngineError error, PositionMapper positions) {
    String position = error.orNull("position");
    if (position == null) {
      return null;
    }
    String location = error.find("location");
    int comma = location.indexOf(',');
    int length =
        comma < 0
            ? 0
            : Integer.parseInt(location.substring(comma + 1, location.length() - 1).trim());
    return positions.at(Integer.parseInt(position), length);
  }
}
