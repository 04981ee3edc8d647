package dev.weir.client.apply;

import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.SqlType;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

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
      return canonical(SqlType.parse(type));
    } catch (SqlSyntaxException e) {
      // The type name cannot be parsed. Leave it to the SQL engine to report the error when the
      // table is applied.
      return type.strip().toUpperCase(Locale.ROOT);
    }
  }

  private static String canonical(SqlType type) {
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
}
