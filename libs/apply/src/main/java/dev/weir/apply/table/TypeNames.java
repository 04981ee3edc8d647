package dev.weir.apply.table;

import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TypeName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Normalizes SQL type names so that they can be compared. */
public final class TypeNames {
  /** Each type that tables store, followed by the other names that declare such a column. */
  private static final List<List<String>> ALIASES =
      Stream.of(
              "BOOLEAN, BOOL, LOGICAL",
              "INTEGER, INT, INT4, INT32, SIGNED, TINYINT, INT1, INT8_T, SMALLINT, INT2, INT16, SHORT, UTINYINT, USMALLINT",
              "BIGINT, INT8, INT64, LONG, UINTEGER",
              "FLOAT, REAL, FLOAT4",
              "DOUBLE, DOUBLE PRECISION, FLOAT8",
              "DECIMAL, NUMERIC, DEC",
              "DECIMAL(20,0), UBIGINT, UINT64",
              "HUGEINT, INT128",
              "VARCHAR, TEXT, STRING, CHAR, BPCHAR, CHARACTER, CHARACTER VARYING, JSON, ENUM, NULL",
              "BLOB, BYTEA, BINARY, VARBINARY",
              "TIME, TIME WITHOUT TIME ZONE",
              "TIMESTAMP, DATETIME, TIMESTAMP_US, TIMESTAMP WITHOUT TIME ZONE",
              "TIMESTAMPTZ, TIMESTAMP WITH TIME ZONE")
          .map(names -> List.of(names.split(", ")))
          .toList();

  private static final List<String> WITHOUT_ALIASES = List.of("DATE", "UUID", "JSONB", "INTERVAL");

  private TypeNames() {}

  /**
   * Returns false for an unknown name, such as SERIAL or that of an enum. The catalog would report
   * another name for such a column, so it could never satisfy its declaration.
   */
  static boolean isComparable(String declared) {
    try {
      TypeName type = TypeName.parse(declared);
      return !type.members().isEmpty()
          || WITHOUT_ALIASES.contains(type.kind())
          || ALIASES.stream().anyMatch(names -> names.contains(type.kind()));
    } catch (SqlSyntaxException e) {
      // The SQL engine reports it.
      return true;
    }
  }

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
    String kind =
        ALIASES.stream()
            .filter(names -> names.contains(type.kind()))
            .map(List::getFirst)
            .findFirst()
            .orElse(type.kind());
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
    if (kind.equals("DECIMAL") && type.numbers().size() < 2) {
      return numbers.isEmpty() ? "DECIMAL(18,3)" : "DECIMAL(" + numbers + ",0)";
    }
    return numbers.isEmpty() || kind.equals("VARCHAR") ? kind : kind + "(" + numbers + ")";
  }

  /** Returns whether two names denote the same type. */
  public static boolean isSameType(String one, String other) {
    return normalize(one).equals(normalize(other));
  }

  /** Returns whether a column satisfies a declaration. A VARCHAR satisfies JSON and every enum. */
  static boolean satisfies(String existing, String declared) {
    return isValidated(existing)
        ? tokens(existing).equals(tokens(declared))
        : isSameType(existing, declared);
  }

  private static boolean isValidated(String existing) {
    return existing.equals("JSON") || existing.startsWith("ENUM(");
  }

  /** Returns whether JSON or an enum becomes VARCHAR, or an enum retains all of its labels. */
  private static boolean relaxes(String from, String to) {
    return switch (TypeName.parse(to).kind()) {
      case "JSON" -> false;
      case "ENUM" ->
          !from.equals("JSON") && !satisfies(from, to) && labels(to).containsAll(labels(from));
      default -> isSameType(from, to);
    };
  }

  private static List<String> labels(String type) {
    return TokenSpan.of(type).stream()
        .filter(token -> token.kind() == Token.Kind.STRING)
        .map(Token::value)
        .toList();
  }

  private static List<String> tokens(String type) {
    return TokenSpan.of(type).stream()
        .map(token -> token.kind() == Token.Kind.STRING ? token.value() : token.upper())
        .toList();
  }

  /**
   * Returns whether {@code to} differs from {@code from} only by Iceberg's type promotions, or by
   * accepting more strings.
   */
  static boolean isWidening(String from, String to) {
    try {
      if (isValidated(from)) {
        return relaxes(from, to);
      }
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
          wide.numbers().getLast().equals(narrow.numbers().getLast())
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

  private static List<String> names(TypeName struct) {
    return struct.members().stream().map(TypeName.Member::name).toList();
  }
}
