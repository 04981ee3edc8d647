package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import java.util.Set;

/** Determines the types of terms with DuckDB's binder. Thread-safe. */
final class TermTypes {
  static final String TIMESTAMP = "TIMESTAMP";
  static final String TIMESTAMPTZ = "TIMESTAMP WITH TIME ZONE";

  private static final Set<String> INTEGERS =
      Set.of("TINYINT", "SMALLINT", "INTEGER", "BIGINT", "HUGEINT");
  private static final Set<String> DISCRETE =
      Set.of("BOOLEAN", "VARCHAR", "DATE", "TIME", "UUID", "BLOB", TIMESTAMP, TIMESTAMPTZ);

  private final SyntaxConverter engine;

  /** Creates the instance for an engine that caches its responses. */
  TermTypes(SyntaxConverter engine) {
    this.engine = engine;
  }

  /** Returns the type of a term that is not variable. */
  String of(Term term) {
    if (term.type() != null) {
      return term.type();
    }
    // The NULLs are columns, because a call with a constant NULL may bind to another type.
    StringBuilder columns = new StringBuilder("1");
    String value = probe(term, columns);
    return engine.convert(
        "SELECT * FROM query(?::VARCHAR)",
        "SELECT typeof(first(" + value + ")) FROM (SELECT " + columns + ") WHERE false");
  }

  private static String probe(Term term, StringBuilder columns) {
    if (term.kind() == Term.Kind.COLUMN) {
      String name = "c" + columns.length();
      columns.append(", CAST(NULL AS ").append(term.type()).append(") AS ").append(name);
      return name;
    }
    StringBuilder sql = new StringBuilder(term.text().getFirst());
    for (int i = 0; i < term.arguments().size(); i++) {
      sql.append(probe(term.arguments().get(i), columns)).append(term.text().get(i + 1));
    }
    return sql.toString();
  }

  /** Returns the name that {@code typeof} has for a type. */
  static String canonical(String type) {
    return switch (type) {
      case "TIMESTAMPTZ" -> TIMESTAMPTZ;
      case "REAL" -> "FLOAT";
      default -> type;
    };
  }

  static boolean isInteger(String type) {
    return INTEGERS.contains(type);
  }

  static boolean isDecimal(String type) {
    return type.startsWith("DECIMAL(") && type.endsWith(")");
  }

  static boolean isFloat(String type) {
    return type.equals("DOUBLE") || type.equals("FLOAT");
  }

  static boolean isNumber(String type) {
    return isInteger(type) || isDecimal(type) || isFloat(type);
  }

  /** Returns whether equal values are identical, unlike 0.0 and -0.0, or 1 month and 30 days. */
  static boolean hasExactEquality(String type) {
    return DISCRETE.contains(type)
        || isInteger(type)
        || isDecimal(type)
        || (type.startsWith("ENUM(") && type.endsWith(")"));
  }
}
