package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.sql.TokenSpan;
import java.util.Locale;
import java.util.Map;

/** Maps PostgreSQL's type names to DuckDB's types. */
public final class Types {
  static final int DIGITS_MAX = 38;

  /** The scale of a numeric without a precision. {@code operators.sql} has the same. */
  static final int UNBOUNDED_SCALE = NumericPlaces.ALL;

  static final Fragment UNBOUNDED = Fragment.type("DECIMAL", DIGITS_MAX, UNBOUNDED_SCALE);
  static final Fragment DOUBLE = Fragment.type("DOUBLE");
  static final Fragment TEXT = Fragment.type("VARCHAR");
  static final Fragment TIMESTAMPTZ = Fragment.type("TIMESTAMPTZ");

  private static final int REAL_BITS = 24;

  /** PostgreSQL's internal name for each name that differs from it in the syntax tree. */
  private static final Map<String, String> INTERNAL_NAMES =
      Map.ofEntries(
          Map.entry("smallint", "int2"),
          Map.entry("integer", "int4"),
          Map.entry("int", "int4"),
          Map.entry("bigint", "int8"),
          Map.entry("real", "float4"),
          Map.entry("double", "float8"),
          Map.entry("decimal", "numeric"),
          Map.entry("boolean", "bool"),
          Map.entry("blob", "bytea"),
          Map.entry("timestamp with time zone", "timestamptz"),
          Map.entry("time with time zone", "timetz"));

  private final Translation translation;

  Types(Translation translation) {
    this.translation = translation;
  }

  public static String rewriteDefinition(String type) {
    TokenSpan tokens = TokenSpan.of(type);
    boolean sized = tokens.is(1, "(");
    if (!sized
        && (tokens.at(0).isNamed("numeric") || tokens.is(0, "DECIMAL") || tokens.is(0, "DEC"))) {
      return "DECIMAL("
          + DIGITS_MAX
          + ","
          + UNBOUNDED_SCALE
          + ")"
          + type.substring(tokens.getFirst().end());
    }
    String bits = sized ? tokens.inside(1).compact() : "53";
    if (tokens.is(0, "FLOAT") && bits.matches("\\d\\d?")) {
      String rest = type.substring(tokens.get(sized ? tokens.after(1) - 1 : 0).end());
      return (Integer.parseInt(bits) > REAL_BITS ? "DOUBLE" : "FLOAT") + rest;
    }
    return type;
  }

  static Expr.TypeName element(Expr.TypeName array) {
    return (Expr.TypeName) array.parameters().getFirst();
  }

  /** Returns a parameter such as the length or scale, or {@code absent}. */
  static int parameter(Expr.TypeName type, int index, int absent) {
    if (index >= type.parameters().size()) {
      return absent;
    }
    if (type.parameters().get(index) instanceof Expr.Literal literal
        && literal.text().matches("\\d{1,9}")) {
      return Integer.parseInt(literal.text());
    }
    throw Translation.unsupported(
        "this parameter of a type", "Use an integer that is not negative.");
  }

  /** Returns the name of a type, or of its elements, in {@code pg_type}, such as {@code int4}. */
  String internalName(Expr.TypeName type) {
    Expr.TypeName scalar = type;
    while (scalar.isList()) {
      scalar = element(scalar);
    }
    String name =
        scalar
            .name()
            .toLowerCase(Locale.ROOT)
            .replace("pg_catalog.", "")
            .replace(PostgresSyntax.MODIFIED_TYPE, "");
    if (name.equals("float")) {
      boolean real =
          translation.isWrittenAs(scalar, "real")
              || parameter(scalar, 0, REAL_BITS + 1) <= REAL_BITS;
      return real ? "float4" : "float8";
    }
    if (name.equals("varchar")) {
      // The tree has the same name for char.
      boolean varying = translation.written(scalar).matches("(?s)[^(]*var(char|ying).*");
      return varying || translation.isWrittenAs(scalar, "varchar") ? "varchar" : "bpchar";
    }
    return INTERNAL_NAMES.getOrDefault(name, name);
  }

  Fragment rewrite(Expr.TypeName type, Fragment rebuilt) {
    if (type.isList()) {
      // PostgreSQL ignores the declared length of an array.
      return Fragment.listType(translation.get(element(type)).sql());
    }
    String name = internalName(type);
    return switch (name) {
      case "float4" -> Fragment.type("FLOAT");
      case "float8" -> DOUBLE;
      case "numeric" -> numeric(type);
      case "text", "varchar", "bpchar", "char", "name" -> TEXT;
      case "json", "jsonb" -> Fragment.type("JSON");
      case "time", "timetz", "timestamp", "timestamptz", "interval" ->
          Fragment.type(name.toUpperCase(Locale.ROOT));
      case "bit", "varbit" ->
          throw Translation.unsupported(
              "the type " + name, "Use an integer, or text of zeros and ones.");
      default -> type.name().startsWith("PG_CATALOG.") ? Fragment.type(name) : rebuilt;
    };
  }

  private static Fragment numeric(Expr.TypeName type) {
    if (type.parameters().isEmpty()) {
      return UNBOUNDED;
    }
    int precision = parameter(type, 0, 0);
    int scale = parameter(type, 1, 0);
    return precision > DIGITS_MAX
        ? Fragment.type("DECIMAL", DIGITS_MAX, Math.min(scale, UNBOUNDED_SCALE))
        : Fragment.type("DECIMAL", precision, scale);
  }
}
