package dev.weir.engine.write.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.execution.duckdb.EngineError;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.types.LogicalType;
import dev.weir.types.SizedType;
import dev.weir.types.SqlTypeNames;
import java.sql.SQLException;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Errors for values that cannot be cast to their column's type. */
public final class CastFailures {
  private static final int SHOWN_CHARS_MAX = 60;

  private CastFailures() {}

  /** Returns whether DuckDB failed because it has no cast between the two types. */
  public static boolean isUnsupported(
      SQLException failure, String sourceType, Types.NestedField field) {
    return SqlFailures.messageOf(failure)
        .contains(sourceType + " -> " + SqlTypeNames.of(field.type()) + ")");
  }

  public static WeirException typeMismatch(
      Types.NestedField field,
      @Nullable LogicalType logical,
      String sourceType,
      SQLException failure) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        "column %s is %s, but the value to write is %s"
            .formatted(field.name(), typeName(field, logical), sourceType),
        "Cast the value to the column's type, or list the values in the order of the target"
            + " columns.",
        failure);
  }

  /**
   * @param place the value's position, such as {@code row 3} or {@code line 4}
   */
  public static WeirException invalidValue(
      String place,
      Types.NestedField field,
      @Nullable LogicalType logical,
      String value,
      SQLException failure) {

    if (logical != null && logical.sized() instanceof SizedType sized && sized.type().isString()) {
      String tooLong =
          "%s, column %s: '%s' is longer than %s characters"
              .formatted(place, field.name(), shortened(value), sized.size());
      return new WeirException(
          ErrorCode.VALUE_ERROR,
          new FunctionException(FunctionException.STRING_TOO_LONG, tooLong).toString(),
          "Nothing was written. Shorten the value, or widen the column with ALTER COLUMN … TYPE.",
          failure);
    }
    String message =
        "%s, column %s: '%s' is not a valid %s, or is out of range"
            .formatted(place, field.name(), shortened(value), typeName(field, logical));
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        logical == null || logical.sized() != null
            ? EngineError.of(failure).withSqlState(message)
            : new FunctionException(sqlState(logical), message).toString(),
        "Nothing was written. Fix the value, or use TRY_CAST to make it NULL.",
        failure);
  }

  private static String typeName(Types.NestedField field, @Nullable LogicalType logical) {
    return logical == null ? SqlTypeNames.of(field.type()) : shortened(logical.name());
  }

  private static String sqlState(LogicalType type) {
    return switch (type.kind()) {
      case JSON, JSONB, ENUM -> FunctionException.INVALID_TEXT;
      case INTERVAL -> FunctionException.INVALID_DATETIME_FORMAT;

      case HUGEINT, SIZED -> FunctionException.OUT_OF_RANGE;
    };
  }

  static String shortened(String value) {
    return Excerpts.of(value, SHOWN_CHARS_MAX);
  }
}
