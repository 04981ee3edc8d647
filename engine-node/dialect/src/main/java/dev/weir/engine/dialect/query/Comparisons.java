package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites comparisons, BETWEEN and IN, where DuckDB would give an operand another type than
 * PostgreSQL does. Most stay as they are, so that they prune files.
 */
final class Comparisons {
  /** Each converted literal repeats the other operand. */
  private static final int REPEATED_NODES_MAX = 100;

  private final Translation translation;
  private final RealOperands reals;

  Comparisons(Translation translation) {
    this.translation = translation;
    this.reals = new RealOperands(translation);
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
    for (int i = 0; i < nodes.size(); i++) {
      int other = i == 0 ? 1 : 0;
      Operand value = UntypedLiterals.read(operands.get(i), operands.get(other));
      if (operation.operator().isOrdering() || checksLabel(value, nodes.get(other), nodes.size())) {
        value = UntypedLiterals.asLabel(value, operands.get(other));
      }
      translation.set(nodes.get(i), value);
    }
    if (operation.operator() == Operator.IN) {
      return in(operation);
    }
    List<Expr> others = nodes.subList(1, nodes.size());
    boolean symmetric =
        operation.operator() == Operator.BETWEEN
            && translation.isWrittenAs(operation, PostgresSyntax.SYMMETRIC);
    if (!symmetric && hasParameter(others) && reals.needsWidening(nodes.getFirst(), others)) {
      // A bound of BETWEEN that is a parameter takes the type of the unconverted value.
      return Fragment.operation(
          Operator.AND,
          compare(nodes.getFirst(), Operator.GREATER_OR_EQUAL, others.getFirst()),
          compare(nodes.getFirst(), Operator.LESS_OR_EQUAL, others.getLast()));
    }
    widen(nodes.getFirst(), others);
    return symmetric ? symmetric(translation.get(nodes)) : translation.rebuild(operation);
  }

  /**
   * Returns whether to cast a literal, so that an unknown label of an enum fails. A plain column
   * gets a warning instead, and a cast would hide the type of a parameter.
   */
  private boolean checksLabel(Operand value, Expr other, int operands) {
    if (value.asNumber().kind() != Kind.STRING
        || operands > REPEATED_NODES_MAX
        || other instanceof Expr.Column
        || other instanceof Expr.Literal
        || other instanceof Expr.Other
        || !new Choices(translation).mayBeEnum(other)) {
      return false;
    }
    List<Expr> parts = other.findAll(Expr.class);
    return parts.size() * operands <= REPEATED_NODES_MAX
        && !hasParameter(parts)
        && parts.stream()
            .skip(1)
            .noneMatch(part -> part instanceof Expr.Subquery || part instanceof Expr.Case);
  }

  /** PostgreSQL converts several constants of IN to the type of a real, but no other value. */
  private Fragment in(Expr.Operation operation) {
    Expr value = operation.operands().getFirst();
    List<Expr> items = operation.operands().subList(1, operation.operands().size());
    List<Expr> constants = items.stream().filter(Comparisons::isConstant).toList();
    List<Expr> others = items.stream().filter(item -> !isConstant(item)).toList();
    if ((constants.size() > 1 || hasParameter(constants)) && reals.needsWidening(value, others)) {
      Fragment listed = in(value, constants);
      widen(value, others);
      return Fragment.operation(Operator.OR, listed, in(value, others));
    }
    widen(value, constants.size() > 1 ? others : items);
    return translation.rebuild(operation);
  }

  private Fragment in(Expr value, List<Expr> items) {
    List<Operand> operands = new ArrayList<>(translation.get(items));
    operands.addFirst(translation.get(value));
    return Fragment.operation(Operator.IN, Operand.sql(operands));
  }

  private Fragment compare(Expr left, Operator operator, Expr right) {
    return Fragment.operation(
        operator,
        reals.widen(left, translation.get(left), List.of(right)).sql(),
        reals.widen(right, translation.get(right), List.of(left)).sql());
  }

  private static boolean hasParameter(List<Expr> nodes) {
    return nodes.stream().anyMatch(Expr.Parameter.class::isInstance);
  }

  private static boolean isConstant(Expr item) {
    return item.findAll(Expr.Column.class).isEmpty();
  }

  private void widen(Expr value, List<Expr> others) {
    translation.set(value, reals.widen(value, translation.get(value), others));
    for (Expr other : others) {
      translation.set(other, reals.widen(other, translation.get(other), List.of(value)));
    }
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
