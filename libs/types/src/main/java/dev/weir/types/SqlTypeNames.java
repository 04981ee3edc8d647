package dev.weir.types;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlText;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Maps Iceberg types to their SQL names. Stateless. */
public final class SqlTypeNames {
  private SqlTypeNames() {}

  /**
   * Returns the SQL type name of an Iceberg type.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a type that DuckDB cannot read from Parquet
   */
  public static String of(Type type) {
    return format(
        type,
        unknown -> {
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "columns of type " + type + " cannot be read",
              "Remove the table from the query, or change the column's type.");
        });
  }

  /** Like {@link #of}, but names a type that cannot be read as Iceberg does. */
  public static String forDisplay(Type type) {
    return format(type, unknown -> unknown.toString().toUpperCase(Locale.ROOT));
  }

  /** Returns whether {@link #of} accepts the type. */
  public static boolean isReadable(Type type) {
    return type.isNestedType()
        ? type.asNestedType().fields().stream().allMatch(field -> isReadable(field.type()))
        : SqlType.of(type) != SqlType.UNKNOWN;
  }

  private static String format(Type type, Function<Type, String> unknown) {
    return switch (type) {
      case Types.DecimalType decimal ->
          "DECIMAL(" + decimal.precision() + "," + decimal.scale() + ")";
      case Types.ListType list -> format(list.elementType(), unknown) + "[]";
      case Types.MapType map ->
          "MAP(" + format(map.keyType(), unknown) + ", " + format(map.valueType(), unknown) + ")";
      case Types.StructType struct ->
          struct.fields().stream()
              .map(field -> SqlText.name(field.name()) + " " + format(field.type(), unknown))
              .collect(Collectors.joining(", ", "STRUCT(", ")"));
      default ->
          SqlType.of(type) == SqlType.UNKNOWN ? unknown.apply(type) : SqlType.of(type).sqlName();
    };
  }
}
