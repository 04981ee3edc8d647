package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.EngineError;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** Translates DuckDB and I/O failures during writes to Weir errors. */
public final class SqlFailures {
  private static final int MESSAGE_MAX = 500;

  private SqlFailures() {}

  /** The categories of DuckDB errors that the write path distinguishes. */
  public enum Kind {
    CONVERSION,
    BINDER,
    INPUT,
    FILE,
    MEMORY,
    INTERRUPTED,
    OTHER
  }

  public static Kind kindOf(SQLException failure) {
    return switch (EngineError.of(failure).type()) {
      case "conversion", "out of range", "decimal", "divide by zero" -> Kind.CONVERSION;
      case "binder", "catalog", "parser", "mismatch type", "invalid type", "not implemented" ->
          Kind.BINDER;
      case "invalid input", "invalid", "serialization", "constraint" -> Kind.INPUT;
      case "io" -> Kind.FILE;
      case "out of memory" -> Kind.MEMORY;
      case "interrupt" -> Kind.INTERRUPTED;
      default -> Kind.OTHER;
    };
  }

  /** Returns DuckDB's message on one line, truncated to 500 characters. */
  public static String messageOf(SQLException failure) {
    String text = EngineError.of(failure).message();
    int end = text.indexOf("\n\n");
    text = (end < 0 ? text : text.substring(0, end)).replaceAll("\\s+", " ").strip();
    return Excerpts.of(text, MESSAGE_MAX);
  }

  /** Translates a write failure for which no more specific explanation was found. */
  public static WeirException of(SQLException failure, Path folder) {
    if (DuckErrors.exceedsSpillLimit(EngineError.of(failure))) {
      return DuckErrors.spillLimitExceeded(failure);
    }
    if (EngineError.of(failure).findRaised().isPresent()) {
      return DuckErrors.plain(failure);
    }
    String message = messageOf(failure);
    return switch (kindOf(failure)) {
      case CONVERSION, INPUT ->
          new WeirException(
              ErrorCode.VALUE_ERROR, EngineError.of(failure).withSqlState(message), null, failure);
      case BINDER -> new WeirException(ErrorCode.TYPE_MISMATCH, message, null, failure);
      case MEMORY ->
          new WeirException(
              ErrorCode.OUT_OF_MEMORY,
              "the write exceeded its memory and spill space limits",
              "Write fewer rows at once, or give the cluster more memory.",
              failure);
      case INTERRUPTED ->
          new WeirException(ErrorCode.CANCELLED, "the write was cancelled", null, failure);
      case FILE, OTHER -> isDiskFull(folder, message) ? diskFull(failure) : internal(failure);
    };
  }

  public static WeirException of(IOException failure) {
    if (StorageFailures.isDiskFull(failure) || isDiskFull(String.valueOf(failure.getMessage()))) {
      return diskFull(failure);
    }
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "the object store failed: " + failure.getMessage(),
        "Nothing was committed; try again.",
        failure);
  }

  static WeirException diskFull(Exception failure) {
    return new WeirException(
        ErrorCode.DISK_FULL,
        "the disk is full",
        "Nothing was committed. Free some disk space and try again.",
        failure);
  }

  private static WeirException internal(SQLException failure) {
    return new WeirException(
        ErrorCode.INTERNAL, "the write failed in the SQL engine", null, failure);
  }

  private static boolean isDiskFull(Path folder, String message) {
    return isDiskFull(message) || folder.toFile().getUsableSpace() < 65_536;
  }

  private static boolean isDiskFull(String message) {
    return message.contains("No space left on device");
  }
}
