package dev.weir.client.apply;

import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Normalizes SQL type names so that they can be compared. */
final class TypeNames {
  private static final Map<String, String> ALIASES =
      Map.ofEntries(
          Map.entry("BOOL", "BOOLEAN"),
          Map.entry("LOGICAL", "BOOLEAN"),
          Map.entry("TINYINT", "INTEGER"),
          Map.entry("SMALLINT", "INTEGER"),
          Map.entry("INT", "INTEGER"),
          Map.entry("INT4", "INTEGER"),
          Map.entry("INT8", "BIGINT"),
          Map.entry("LONG", "BIGINT"),
          Map.entry("REAL", "FLOAT"),
          Map.entry("FLOAT4", "FLOAT"),
          Map.entry("FLOAT8", "DOUBLE"),
          Map.entry("DOUBLE PRECISION", "DOUBLE"),
          Map.entry("NUMERIC", "DECIMAL"),
          Map.entry("TEXT", "VARCHAR"),
          Map.entry("STRING", "VARCHAR"),
          Map.entry("CHAR", "VARCHAR"),
          Map.entry("BYTEA", "BLOB"),
          Map.entry("BINARY", "BLOB"),
          Map.entry("VARBINARY", "BLOB"),
          Map.entry("DATETIME", "TIMESTAMP"),
          Map.entry("TIMESTAMP WITHOUT TIME ZONE", "TIMESTAMP"),
          Map.entry("TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ"));

  private TypeNames() {}

  /**
   * Returns the canonical spelling of a type. For example, {@code int} equals {@code INTEGER}, and
   * {@code decimal( 12, 2 )} equals {@code NUMERIC(12,2)}.
   */
  static String normalize(String type) {
    try {
      return canonical(TypeName.parse(type));
    } catch (SqlSyntaxException e) {
      // The type name cannot be parsed. Leave it to the SQL engine to report the error when the
      // table is applied.
      return type.strip().toUpperCase(Locale.ROOT);
    }
  }

  private static String canonical(TypeName type) {
    String kind = ALIASES.getOrDefault(type.kind(), type.kind());
    String numbers = type.numbers().stream().map(String::valueOf).collect(Collectors.joining(","));
    if (type.isList()) {
      return canonical(type.member(0)) + "[" + numbers + "]";
    }
    if (!type.members().isEmpty()) {
      return type.members().stream()
          .map(
              member ->
                  SqlText.name(member.name().toUpperCase(Locale.ROOT))
                      + " "
                      + canonical(member.type()))
          .collect(Collectors.joining(",", kind + "(", ")"));
    }
    if (kind.equals("FLOAT") && type.numbers().size() == 1) {
      return type.numbers().getFirst() <= Float.PRECISION ? "FLOAT" : "DOUBLE";
    }
    return numbers.isEmpty() || kind.equals("VARCHAR") ? kind : kind + "(" + numbers + ")";
  }

  /** Returns whether two names denote the same type. */
  static boolean isSameType(String one, String other) {
    return normalize(one).equals(normalize(other));
  }

  /** Returns whether {@code to} differs from {@code from} only by Iceberg's type promotions. */
  static boolean isWidening(String from, String to) {
    try {
      return !isSameType(from, to)
          && holds(TypeName.parse(normalize(to)), TypeName.parse(normalize(from)));
    } catch (SqlSyntaxException e) {
      return false;
    }
  }

  private static boolean holds(TypeName wide, TypeName narrow) {
    if (canonical(wide).equals(canonical(narrow))) {
      return true;
    }
    return switch (narrow.kind() + " " + wide.kind()) {
      case "INTEGER BIGINT", "FLOAT DOUBLE" -> true;
      case "DECIMAL DECIMAL" ->
          !wide.numbers().isEmpty()
              && !narrow.numbers().isEmpty()
              && scale(wide) == scale(narrow)
              && wide.numbers().getFirst() >= narrow.numbers().getFirst();
      case "LIST LIST" -> holds(wide.member(0), narrow.member(0));
      case "MAP MAP" ->
          canonical(wide.member(0)).equals(canonical(narrow.member(0)))
              && holds(wide.member(1), narrow.member(1));
      case "STRUCT STRUCT" ->
          names(wide).equals(names(narrow))
              && IntStream.range(0, wide.members().size())
                  .allMatch(i -> holds(wide.member(i), narrow.member(i)));
      default -> false;
    };
  }

  private static int scale(TypeName decimal) {
    return decimal.numbers().size() > 1 ? decimal.numbers().get(1) : 0;
  }

  private static List<String> names(TypeName struct) {
    return struct.members().stream().map(TypeName.Member::name).toList();
  }
}
