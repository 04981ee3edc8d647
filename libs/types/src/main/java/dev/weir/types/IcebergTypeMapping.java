package dev.weir.types;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementSource;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Maps DuckDB SQL types to Iceberg types. Stateless.
 *
 * <p>Iceberg has no small or unsigned integers, so these map to the next larger type that holds
 * every value.
 */
public final class IcebergTypeMapping {
  private static final int DECIMAL_PRECISION_MAX = 38;

  private IcebergTypeMapping() {}

  /**
   * Returns the Iceberg type for a column declared in DDL.
   *
   * @param ids assigns provisional IDs to nested fields; the catalog reassigns them
   * @throws WeirException TYPE_MISMATCH for a type that tables do not support
   */
  public static Type declared(String column, TypeName type, AtomicInteger ids) {
    return toIceberg(column, type, ids, false);
  }

  /**
   * Returns the Iceberg type for a query or file column, given its type as printed by DuckDB's
   * DESCRIBE. An unsupported type maps to a type that holds its typical values: HUGEINT becomes
   * DECIMAL(38,0), TIMESTAMP_NS becomes TIMESTAMP.
   */
  public static Type derived(String column, String engineType, AtomicInteger ids) {
    return toIceberg(column, parse(engineType), ids, true);
  }

  /** Parses a type name printed by DuckDB's DESCRIBE. */
  public static TypeName parse(String engineType) {
    try {
      return TypeName.parse(engineType);
    } catch (SqlSyntaxException e) {
      throw new StatementSource(engineType).syntaxError(e);
    }
  }

  private static Type toIceberg(String column, TypeName type, AtomicInteger ids, boolean lenient) {
    return switch (type.isList() ? "[]" : type.kind()) {
      case "[]" ->
          Types.ListType.ofOptional(
              ids.incrementAndGet(), toIceberg(column, type.member(0), ids, lenient));
      case "MAP" ->
          Types.MapType.ofOptional(
              ids.incrementAndGet(),
              ids.incrementAndGet(),
              toIceberg(column, type.member(0), ids, lenient),
              toIceberg(column, type.member(1), ids, lenient));
      case "STRUCT" -> {
        List<Types.NestedField> fields = new ArrayList<>();
        for (TypeName.Member field : type.members()) {
          fields.add(
              Types.NestedField.optional(
                  ids.incrementAndGet(),
                  field.name(),
                  toIceberg(column + "." + field.name(), field.type(), ids, lenient)));
        }
        yield Types.StructType.of(fields);
      }
      default -> scalar(column, type, lenient);
    };
  }

  private static Type scalar(String column, TypeName type, boolean lenient) {
    Type simple = simple(type.kind());
    if (simple != null) {
      return simple;
    }
    return switch (type.kind()) {
      case "FLOAT" -> floating(column, type.numbers());
      case "DECIMAL", "NUMERIC", "DEC" -> decimal(column, type.numbers());
      case "UBIGINT", "UINT64" -> Types.DecimalType.of(20, 0);
      case "ENUM", "JSON", "NULL" -> Types.StringType.get();
      case "HUGEINT", "INT128", "UHUGEINT", "BIGNUM" -> {
        if (lenient) {
          yield Types.DecimalType.of(DECIMAL_PRECISION_MAX, 0);
        }
        throw unsupportedType(column, type.kind(), "Use DECIMAL(38,0), which holds 38 digits.");
      }
      case "TIMESTAMP_NS", "TIMESTAMP_MS", "TIMESTAMP_S" -> {
        if (lenient) {
          yield Types.TimestampType.withoutZone();
        }
        throw unsupportedType(
            column, type.kind(), "Use TIMESTAMP, which has microsecond precision.");
      }
      default ->
          throw unsupportedType(
              column,
              type.kind(),
              "Supported types are BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, FLOAT, "
                  + "DOUBLE, DECIMAL(p,s), VARCHAR, DATE, TIME, TIMESTAMP, TIMESTAMPTZ, UUID,"
                  + " BLOB, T[], STRUCT(…) and MAP(k, v).");
    };
  }

  private static @Nullable Type simple(String name) {
    return switch (name) {
      case "BOOLEAN", "BOOL", "LOGICAL" -> Types.BooleanType.get();
      case "TINYINT",
          "SMALLINT",
          "INTEGER",
          "INT",
          "INT1",
          "INT2",
          "INT4",
          "INT8_T",
          "SHORT",
          "SIGNED",
          "UTINYINT",
          "USMALLINT",
          "INT16",
          "INT32" ->
          Types.IntegerType.get();
      case "BIGINT", "INT8", "LONG", "INT64", "UINTEGER" -> Types.LongType.get();
      case "REAL", "FLOAT4" -> Types.FloatType.get();
      case "DOUBLE", "DOUBLE PRECISION", "FLOAT8" -> Types.DoubleType.get();
      case "VARCHAR", "TEXT", "STRING", "CHAR", "BPCHAR", "CHARACTER", "CHARACTER VARYING" ->
          Types.StringType.get();
      case "DATE" -> Types.DateType.get();
      case "TIME", "TIME WITHOUT TIME ZONE" -> Types.TimeType.get();
      case "TIMESTAMP", "DATETIME", "TIMESTAMP_US", "TIMESTAMP WITHOUT TIME ZONE" ->
          Types.TimestampType.withoutZone();
      case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE" -> Types.TimestampType.withZone();
      case "UUID" -> Types.UUIDType.get();
      case "BLOB", "BYTEA", "BINARY", "VARBINARY" -> Types.BinaryType.get();
      default -> null;
    };
  }

  /** The argument of {@code FLOAT(p)} is the number of bits in the significand. */
  private static Type floating(String column, List<Integer> arguments) {
    int bits = arguments.isEmpty() ? Float.PRECISION : arguments.getFirst();
    if (arguments.size() > 1 || bits < 1 || bits > Double.PRECISION) {
      throw unsupportedType(
          column,
          arguments.stream().map(String::valueOf).collect(Collectors.joining(",", "FLOAT(", ")")),
          "FLOAT(p) takes 1 to 53 bits. Use DOUBLE, or DECIMAL(p,s) for decimal digits.");
    }
    return bits <= Float.PRECISION ? Types.FloatType.get() : Types.DoubleType.get();
  }

  private static Type decimal(String column, List<Integer> arguments) {
    int precision = arguments.isEmpty() ? 18 : arguments.getFirst();
    int scale = arguments.isEmpty() ? 3 : arguments.size() > 1 ? arguments.get(1) : 0;
    if (precision < 1 || precision > DECIMAL_PRECISION_MAX || scale > precision) {
      throw unsupportedType(
          column,
          "DECIMAL(" + precision + "," + scale + ")",
          "DECIMAL precision must be 1 to 38, and scale must not exceed precision.");
    }
    return Types.DecimalType.of(precision, scale);
  }

  private static WeirException unsupportedType(String column, String type, String hint) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        "column " + column + " cannot have the type " + type.replace("\"", ""),
        hint);
  }
}
