package dev.weir.engine.analyzer.syntax;

import java.util.stream.Stream;

/** The operator of an {@link Expr.Operation}. */
public enum Operator {
  AND("CONJUNCTION_AND"),
  OR("CONJUNCTION_OR"),
  NOT("OPERATOR_NOT"),
  EQUAL("COMPARE_EQUAL"),
  NOT_EQUAL("COMPARE_NOTEQUAL"),
  LESS("COMPARE_LESSTHAN"),
  LESS_OR_EQUAL("COMPARE_LESSTHANOREQUALTO"),
  GREATER("COMPARE_GREATERTHAN"),
  GREATER_OR_EQUAL("COMPARE_GREATERTHANOREQUALTO"),
  DISTINCT_FROM("COMPARE_DISTINCT_FROM"),
  NOT_DISTINCT_FROM("COMPARE_NOT_DISTINCT_FROM"),
  BETWEEN("COMPARE_BETWEEN"),
  IN("COMPARE_IN"),
  IS_NULL("OPERATOR_IS_NULL"),
  IS_NOT_NULL("OPERATOR_IS_NOT_NULL"),
  COALESCE("OPERATOR_COALESCE"),
  GROUPING("GROUPING_FUNCTION"),
  ARRAY("ARRAY_CONSTRUCTOR"),
  SUBSCRIPT("ARRAY_EXTRACT"),
  SLICE("ARRAY_SLICE"),
  FIELD("STRUCT_EXTRACT"),
  OTHER("");

  private final String jsonType;

  Operator(String jsonType) {
    this.jsonType = jsonType;
  }

  /** Returns whether the operator compares exactly two operands. */
  public boolean isComparison() {
    return jsonType.startsWith("COMPARE_") && this != BETWEEN && this != IN;
  }

  String jsonType() {
    return jsonType;
  }

  static Operator of(String type) {
    return Stream.of(values()).filter(each -> each.jsonType.equals(type)).findAny().orElse(OTHER);
  }

  /** Returns whether the result depends on the order of the operands' type. */
  public boolean isOrdering() {
    return this == LESS
        || this == LESS_OR_EQUAL
        || this == GREATER
        || this == GREATER_OR_EQUAL
        || this == BETWEEN;
  }
}
