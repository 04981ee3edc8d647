package dev.weir.engine.planner;

import java.util.List;
import java.util.function.BinaryOperator;
import org.apache.iceberg.expressions.Expression;

/** Combines any number of predicates into a shallow tree, because Iceberg visits it recursively. */
final class BalancedPredicates {
  /** A short list remains a chain, which reads best in a pushed-down condition. */
  private static final int CHAIN_MAX = 8;

  private BalancedPredicates() {}

  /** Combines one or more operands with AND or OR, in their order. */
  static Expression combine(List<Expression> operands, BinaryOperator<Expression> operator) {
    if (operands.size() <= CHAIN_MAX) {
      return operands.stream().reduce(operator).orElseThrow();
    }
    int middle = operands.size() / 2;
    return operator.apply(
        combine(operands.subList(0, middle), operator),
        combine(operands.subList(middle, operands.size()), operator));
  }
}
