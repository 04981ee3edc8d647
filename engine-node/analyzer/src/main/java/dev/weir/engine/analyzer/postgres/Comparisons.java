package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.postgres.Operand.Kind;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites comparisons, BETWEEN and IN, where DuckDB would give a literal another type than
 * PostgreSQL does. Most stay as they are, so that they prune files.
 */
final class Comparisons {
  private final Translation translation;

  Comparisons(Translation translation) {
    this.translation = translation;
  }

  Fragment rewrite(Expr.Operation operation) {
    List<Expr> nodes = operation.operands();
    List<Operand> operands = translation.get(nodes);
    // PostgreSQL converts the values of IN to the type of a real.
    boolean widens =
        operation.operator() != Operator.IN
            && operands.stream().anyMatch(Comparisons::differsAsReal);
    for (int i = 0; i < nodes.size(); i++) {
      int other = i == 0 ? 1 : 0;
      Operand value = typed(operands.get(i), operands.get(other), nodes.get(other));
      if (operation.operator().isOrdering()) {
        value = asLabel(value, operands.get(other));
      }
      translation.set(
          nodes.get(i),
          widens && nodes.get(i) instanceof Expr.Column ? Arithmetic.widen(value) : value);
    }
    return translation.isWrittenAs(operation, PostgresSyntax.SYMMETRIC)
            && operation.operator() == Operator.BETWEEN
        ? symmetric(translation.get(nodes))
        : translation.rebuild(operation);
  }

  /**
   * Casts a literal to the type of an operand that may be an enum, which DuckDB would compare as a
   * string.
   */
  static Operand asLabel(Operand value, Operand other) {
    if (!mayBeLabel(value) || other.kind() != Kind.UNKNOWN) {
      return value;
    }
    Fragment call = Fragment.call("pg_op_as_type_of", value.sql(), other.sql());
    return new Operand(call, Kind.UNKNOWN, null, other.repeats() + 1);
  }

  /** Dates and numbers are excluded, so that the most common comparisons stay as they are. */
  private static boolean mayBeLabel(Operand value) {
    String text = value.string();
    return text != null && !text.isEmpty() && !Character.isDigit(text.charAt(0));
  }

  private static boolean differsAsReal(Operand value) {
    if (value.kind() != Kind.NUMERIC || value.literal() == null) {
      return false;
    }
    BigDecimal number = new BigDecimal(value.literal());
    return number.floatValue() != number.doubleValue();
  }

  private static Operand typed(Operand value, Operand other, Expr otherNode) {
    String text = value.string();
    if (text == null) {
      return value;
    }
    if (otherNode instanceof Expr.Cast cast && cast.type().name().equals("JSONB")) {
      return value.in("pg_jsonb", Kind.OTHER);
    }
    if (other.kind() == Kind.UNKNOWN
        && text.matches("(?s)\\s*[\\[{].*")
        && ArrayLiteral.find(text) == null) {
      Fragment call = Fragment.call("pg_op_document", value.sql(), other.sql());
      return new Operand(call, Kind.UNKNOWN, null, other.repeats() + 1);
    }
    Operand number = value.asNumber();
    if (number.kind() == Kind.NUMERIC && text.contains(".") && other.kind().mayBeDecimal()) {
      Fragment call = Fragment.call("pg_op_number", value.sql(), number.sql(), other.sql());
      return new Operand(call, Kind.UNKNOWN, null, other.repeats() + 1);
    }
    return ArrayRules.asTypeOf(value, other);
  }

  private static Fragment symmetric(List<Operand> operands) {
    Fragment value = operands.getFirst().sql();
    List<Fragment> ranges = new ArrayList<>();
    for (List<Operand> bounds :
        List.of(operands.subList(1, 3), operands.subList(1, 3).reversed())) {
      ranges.add(
          Fragment.operation(
              Operator.AND,
              Fragment.operation(Operator.GREATER_OR_EQUAL, value, bounds.getFirst().sql()),
              Fragment.operation(Operator.LESS_OR_EQUAL, value, bounds.getLast().sql())));
    }
    return Fragment.operation(Operator.OR, ranges);
  }
}
