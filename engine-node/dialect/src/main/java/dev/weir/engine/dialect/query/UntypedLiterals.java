package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.dialect.literal.ArrayLiteral;
import dev.weir.engine.dialect.literal.DateTimeLiteral;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a string literal without a cast as a value of another operand's type, where DuckDB would
 * read it differently. Most literals stay as they are, so that they prune files.
 */
final class UntypedLiterals {
  private UntypedLiterals() {}

  /** Returns {@code value} itself if it needs no conversion. */
  static Operand read(Operand value, Operand other) {
    String text = value.string();
    if (text == null) {
      return value;
    }
    Operand number = value.asNumber();
    if (number.kind() == Kind.NUMERIC
        && text.contains(".")
        && (other.kind().mayBeDecimal() || other.kind() == Kind.INTEGER)) {
      return call("pg_op_number", other, value.sql(), number.sql());
    }
    return switch (other.kind()) {
      case JSON -> value.in("pg_jsonb", Kind.JSON);
      case INTERVAL -> Operand.of(IntervalLiteral.parse(text), Kind.INTERVAL);
      case UNKNOWN, OTHER -> readByForm(text, value, other);
      default -> value;
    };
  }

  /** Reads a literal that is an array or a document if the other operand is one. */
  static Operand readContainer(Operand value, Operand other) {
    String text = value.string();
    if (text == null) {
      return value;
    }
    if (other.kind() == Kind.JSON) {
      return value.in("pg_jsonb", Kind.JSON);
    }
    return other.kind() == Kind.UNKNOWN && isDocument(text) && text.matches("(?s).*[]}]\\s*")
        ? call("pg_op_document_or_text", other, value.sql())
        : ArrayRules.asTypeOf(value, other);
  }

  /**
   * Casts a literal to the type of an operand that may be an enum, which DuckDB would compare as a
   * string. Dates are excluded, so that the most common comparisons stay as they are.
   */
  static Operand asLabel(Operand value, Operand other) {
    return mayBeLabel(value) && other.kind() == Kind.UNKNOWN
        ? call("pg_op_as_type_of", other, value.sql())
        : value;
  }

  static boolean mayBeLabel(Operand value) {
    String text = value.string();
    return text != null && !text.isEmpty() && !text.matches("\\d{4}-\\d\\d?-\\d.*");
  }

  private static Operand readByForm(String text, Operand value, Operand other) {
    if (isDocument(text)) {
      return call("pg_op_document", other, value.sql());
    }
    if (text.startsWith("\\")) {
      return call("pg_op_bytes_literal", other, value.sql());
    }
    if (DateTimeLiteral.needsRewrite(text)) {
      return call(
          "pg_op_time_literal",
          other,
          value.sql(),
          DateTimeLiteral.rewrite(text, "timestamp"),
          DateTimeLiteral.rewrite(text, "timestamptz"));
    }
    return ArrayRules.asTypeOf(value, other);
  }

  private static boolean isDocument(String text) {
    return text.matches("(?s)\\s*[\\[{].*") && ArrayLiteral.find(text) == null;
  }

  private static Operand call(String macro, Operand other, Fragment... readings) {
    List<Fragment> arguments = new ArrayList<>(List.of(readings));
    arguments.add(other.sql());
    return new Operand(Fragment.call(macro, arguments), Kind.UNKNOWN, null, other.repeats() + 1);
  }
}
