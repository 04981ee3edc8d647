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
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Maps DuckDB SQL types to Iceberg types. Stateless. */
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
    LogicalType logical = LogicalType.declared(type);
    return logical == null ? declaredField(column, type, ids) : logical.storage();
  }

  /** Like {@link #declared}, for a field of a struct, which cannot have a {@link LogicalType}. */
  public static Type declaredField(String field, TypeName type, AtomicInteger ids) {
    return toIceberg(field, type, ids, false);
  }

  /**
   * Returns the Iceberg type for a query or file column, given its type as printed by DuckDB's
   * DESCRIBE. An unsupported type maps to a type that holds its typical values: HUGEINT becomes
   * DECIMAL(38,0), TIMESTAMP_NS becomes TIMESTAMP.
   */
  public static Type derived(String column, String engineType, AtomicInteger ids) {
    LogicalType logical = LogicalType.derived(engineType);
    return logical == null ? toIceberg(column, parse(engineType), ids, true) : logical.storage();
  }

  /** Parses a type name printed by DuckDB's DESCRIBE. */
  public static TypeName parse(String engineType) {
    try {
      return TypeName.parse(engineType);
    } catch (SqlSyntaxException e) {
      throw new StatementSource(engineType).syntaxError(e);
    }
  }

  private static Type toIceberg(String column, TypeName name, AtomicInteger ids, boolean lenient) {
    SqlType type = SqlType.of(name);
    return switch (type.storage()) {
      case Storage.Native _ when !name.numbers().isEmpty() && type == SqlType.DECIMAL ->
          decimal(column, name.numbers());
      case Storage.Native _ when !name.numbers().isEmpty() && name.kind().equals("FLOAT") ->
          floating(column, name.numbers());
      case Storage.Native stored -> stored.type();
      case Storage.Widened stored -> stored.type();
      case Storage.Approximated stored when lenient -> stored.type();
      case Storage.Approximated stored ->
          throw unsupportedType(
              column,
              name.kind(),
              "Use " + SqlTypeNames.of(stored.type()) + ", which is the nearest type.");
      case Storage.Nested _ -> nested(column, name, ids, lenient);
      case Storage.Unsupported _ -> throw unsupportedType(column, name.kind(), supportedTypes());
    };
  }

  private static String supportedTypes() {
    return Stream.of(SqlType.values())
        .filter(type -> type.storage() instanceof Storage.Native)
        .map(SqlType::name)
        .collect(
            Collectors.joining(
                ", ",
                "Supported types are ",
                ", T[], STRUCT(…) and MAP(k, v). A whole column can also be JSON, JSONB, INTERVAL, HUGEINT or an enum."));
  }

  private static Type nested(String column, TypeName type, AtomicInteger ids, boolean lenient) {
    return switch (SqlType.of(type).family()) {
      case LIST ->
          Types.ListType.ofOptional(
              ids.incrementAndGet(), toIceberg(column, type.member(0), ids, lenient));
      case MAP ->
          Types.MapType.ofOptional(
              ids.incrementAndGet(),
              ids.incrementAndGet(),
              toIceberg(column, type.member(0), ids, lenient),
              toIceberg(column, type.member(1), ids, lenient));
      case STRUCT -> {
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
      default -> throw new IllegalArgumentException("Iceberg cannot nest " + type.name());
    };
  }

  /** The argument of {@code FLOAT(p)} is the number of bits in the significand. */
  private static Type floating(String column, List<Integer> arguments) {
    int bits = arguments.getFirst();
    if (arguments.size() > 1 || bits < 1 || bits > Double.PRECISION) {
      throw unsupportedType(
          column,
          arguments.stream().map(String::valueOf).collect(Collectors.joining(",", "FLOAT(", ")")),
          "FLOAT(p) takes 1 to 53 bits. Use DOUBLE, or DECIMAL(p,s) for decimal digits.");
    }
    return bits <= Float.PRECISION ? Types.FloatType.get() : Types.DoubleType.get();
  }

  private static Type decimal(String column, List<Integer> arguments) {
    int precision = arguments.getFirst();
    int scale = arguments.size() > 1 ? arguments.get(1) : 0;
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
