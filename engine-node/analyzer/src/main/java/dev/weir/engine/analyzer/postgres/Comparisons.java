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
    if (operands.stream().anyMatch(operand -> operand.kind() == Kind.JSON)) {
      operands =
          operands.stream()
              .map(operand -> JsonRules.key(operand, operation.operator().isOrdering()))
              .toList();
    }
    // PostgreSQL converts the values of IN to the type of a real.
    boolean widens =
        operation.operator() != Operator.IN
            && operands.stream().anyMatch(Comparisons::differsAsReal);
    for (int i = 0; i < nodes.size(); i++) {
      int other = i == 0 ? 1 : 0;
      Operand value = UntypedLiterals.read(operands.get(i), operands.get(other));
      if (operation.operator().isOrdering()) {
        value = UntypedLiterals.asLabel(value, operands.get(other));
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

  static boolean differsAsReal(Operand value) {
    if (value.kind() != Kind.NUMERIC || value.literal() == null) {
      return false;
    }
    BigDecimal number = new BigDecimal(value.literal());
    return number.floatValue() != number.doubleValue();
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
