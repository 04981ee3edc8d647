package dev.weir.engine.load;

import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import dev.weir.types.SqlType.Family;
import dev.weir.types.SqlTypeNames;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;

/**
 * Builds SQL expressions that parse lists, structs and maps from strings, either JSON (as in
 * exported results) or DuckDB's text format.
 */
final class NestedValueSql {

  private NestedValueSql() {}

  /** Returns an expression that converts the string {@code column} to {@code type}. */
  static String toValue(String column, Type type) {
    if (type.isPrimitiveType()) {
      return column;
    }
    return "CASE WHEN json_valid(%s) THEN %s ELSE CAST(%s AS %s) END"
        .formatted(
            column, ofJson("CAST(" + column + " AS JSON)", type, 0), column, SqlTypeNames.of(type));
  }

  private static String ofJson(String json, Type type, int depth) {
    if (SqlType.of(type).family() == Family.BINARY) {
      return "from_base64(" + json + " ->> '$')";
    }
    if (type.typeId() == TypeID.STRING) {
      return "(" + json + " ->> '$')";
    }
    if (type.typeId() == TypeID.DECIMAL) {
      // Cast from the number's text. Casting the JSON number directly would go through a double and
      // change its digits.
      return "CAST((" + json + " ->> '$') AS " + SqlTypeNames.of(type) + ")";
    }
    if (SqlType.of(type).family() == Family.INTEGER) {
      // An integer with more digits than a double can hold arrives as a JSON string (see
      // LongJsonNumbers). That string may have a fraction, so it is cast from its text.
      return ("CASE json_type(%1$s) WHEN 'VARCHAR' THEN CAST((%1$s ->> '$') AS %2$s)"
              + " ELSE CAST(%1$s AS %2$s) END")
          .formatted(json, SqlTypeNames.of(type));
    }
    if (!needsTraversal(type)) {
      return "CAST(" + json + " AS " + SqlTypeNames.of(type) + ")";
    }
    String each = "e" + depth;
    return switch (type.typeId()) {
      case LIST ->
          "list_transform(CAST(%s AS JSON[]), lambda %s: %s)"
              .formatted(json, each, ofJson(each, type.asListType().elementType(), depth + 1));
      case MAP ->
          ("map_from_entries(list_transform(map_entries(CAST(%s AS MAP(%s, JSON))), lambda %s:"
                  + " struct_pack(key := %s.key, value := %s)))")
              .formatted(
                  json,
                  SqlTypeNames.of(type.asMapType().keyType()),
                  each,
                  each,
                  ofJson(each + ".value", type.asMapType().valueType(), depth + 1));
      default -> ofObject(json, type.asStructType(), depth);
    };
  }

  /**
   * Returns an expression that converts a JSON object to a struct, with NULL for missing keys. A
   * value that is not an object, or that has unknown keys, is passed to a plain cast, which rejects
   * unknown keys.
   */
  private static String ofObject(String json, Types.StructType type, int depth) {
    String keys =
        type.fields().stream()
            .map(field -> SqlText.string(field.name()))
            .collect(Collectors.joining(", "));
    String members =
        type.fields().stream()
            .map(field -> member(json, field, depth))
            .collect(Collectors.joining(", "));
    return ("CASE WHEN json_type(%1$s) = 'OBJECT' AND list_has_all([%2$s], json_keys(%1$s))"
            + " THEN struct_pack(%3$s) ELSE CAST(%1$s AS %4$s) END")
        .formatted(json, keys, members, SqlTypeNames.of(type));
  }

  private static String member(String json, Types.NestedField field, int depth) {
    String path = "$.\"" + field.name().replace("\"", "\\\"") + "\"";
    String value = "json_extract(" + json + ", " + SqlText.string(path) + ")";
    return SqlText.name(field.name()) + " := " + ofJson(value, field.type(), depth + 1);
  }

  /**
   * Returns whether a JSON value of this type must be converted element by element. A plain cast
   * does not decode Base64, can change the digits of numbers, and rejects objects with missing
   * keys.
   */
  private static boolean needsTraversal(Type type) {
    return switch (SqlType.of(type).family()) {
      case BINARY, INTEGER, DECIMAL, STRUCT -> true;
      case LIST -> needsTraversal(type.asListType().elementType());
      case MAP -> needsTraversal(type.asMapType().valueType());
      default -> false;
    };
  }
}
