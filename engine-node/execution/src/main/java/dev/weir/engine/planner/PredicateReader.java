package dev.weir.engine.planner;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expression.Operation;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Converts a SQL condition to an Iceberg predicate on one table's columns. Unsupported parts become
 * {@code true}, so the predicate is never stricter than the condition.
 */
final class PredicateReader {
  private static final Expression ANY = Expressions.alwaysTrue();

  /**
   * Maximum length of an IN list that is used to skip files. Longer lists are expensive to evaluate
   * and rarely exclude a file.
   */
  private static final int IN_MAX = 1_000;

  /** Maximum nesting of AND and OR that is used to skip files. It bounds the recursion. */
  private static final int DEPTH_MAX = 100;

  private final ColumnScope scope;
  private final List<@Nullable Object> parameters;

  PredicateReader(ColumnScope scope, List<@Nullable Object> parameters) {
    this.scope = scope;
    this.parameters = parameters;
  }

  Expression read(@Nullable Expr condition) {
    return read(condition, 0);
  }

  private Expression read(@Nullable Expr condition, int depth) {
    if (!(condition instanceof Expr.Operation(_, Operator operator, List<Expr> operands))) {
      return condition instanceof Expr.Call call ? function(call) : ANY;
    }
    return switch (operator) {
      case AND -> combine(operands, Expressions::and, depth);
      case OR -> combine(operands, Expressions::or, depth);
      case EQUAL -> comparison(operands, Operation.EQ);
      case LESS -> comparison(operands, Operation.LT);
      case LESS_OR_EQUAL -> comparison(operands, Operation.LT_EQ);
      case GREATER -> comparison(operands, Operation.GT);
      case GREATER_OR_EQUAL -> comparison(operands, Operation.GT_EQ);
      case BETWEEN ->
          Expressions.and(
              compared(operands.get(0), Operation.GT_EQ, operands.get(1)),
              compared(operands.get(0), Operation.LT_EQ, operands.get(2)));
      case IN -> in(operands);
      case IS_NULL -> nullness(operands.getFirst(), true);
      case IS_NOT_NULL -> nullness(operands.getFirst(), false);
      case NOT, NOT_EQUAL, DISTINCT_FROM, NOT_DISTINCT_FROM, COALESCE, GROUPING -> ANY;
      case ARRAY, SUBSCRIPT, SLICE, FIELD, OTHER -> ANY;
    };
  }

  private Expression combine(List<Expr> operands, BinaryOperator<Expression> operator, int depth) {
    if (depth >= DEPTH_MAX) {
      return ANY;
    }
    List<Expression> predicates = new ArrayList<>(operands.size());
    for (Expr operand : operands) {
      predicates.add(read(operand, depth + 1));
    }
    return BalancedPredicates.combine(predicates, operator);
  }

  private Expression comparison(List<Expr> operands, Operation operation) {
    Expr left = operands.getFirst();
    Expr right = operands.getLast();
    return column(left) != null
        ? compared(left, operation, right)
        : compared(right, mirrored(operation), left);
  }

  private static Operation mirrored(Operation operation) {
    return switch (operation) {
      case LT -> Operation.GT;
      case LT_EQ -> Operation.GT_EQ;
      case GT -> Operation.LT;
      case GT_EQ -> Operation.LT_EQ;
      default -> operation;
    };
  }

  private Expression compared(Expr columnNode, Operation operation, Expr constantNode) {
    NestedField column = column(columnNode);
    // These macros cast a string to the type of the column, which may be an enum.
    Expr value =
        constantNode instanceof Expr.Call call
                && call.name().matches("pg_op_(as_type_of|document|filter_value)")
                && call.arguments().size() == 2
                && call.arguments().getFirst() instanceof Expr.Literal literal
                && literal.kind() == Expr.LiteralKind.STRING
                && call.arguments().getLast().isSameAs(columnNode.unwidened())
            ? literal
            : constantNode;
    Constant constant = Constant.of(value, parameters);
    return column == null || constant == null ? ANY : compared(column, operation, constant);
  }

  /**
   * Returns the comparison as an Iceberg expression, or the always-true expression if using it to
   * skip files could lose matching rows.
   */
  static Expression compared(NestedField column, Operation operation, Constant constant) {
    Object value = constant.as(column.type());
    // Files cannot be skipped for > or >= on a DOUBLE column: DuckDB treats NaN as greater than all
    // values, but the min/max statistics ignore NaN.
    boolean unsound =
        column.type().typeId() == Type.TypeID.DOUBLE
            && (operation == Operation.GT || operation == Operation.GT_EQ);
    return value == null || unsound ? ANY : Expressions.predicate(operation, column.name(), value);
  }

  private Expression in(List<Expr> children) {
    NestedField column = column(children.getFirst());
    if (column == null || children.size() > IN_MAX) {
      return ANY;
    }
    List<@Nullable Constant> constants = new ArrayList<>();
    for (int i = 1; i < children.size(); i++) {
      constants.add(Constant.of(children.get(i), parameters));
    }
    return in(column, constants);
  }

  /** Returns {@code column IN constants}, or {@code true} if any constant cannot be converted. */
  static Expression in(NestedField column, List<@Nullable Constant> constants) {
    List<Object> values = new ArrayList<>();
    for (Constant constant : constants) {
      Object value = constant == null ? null : constant.as(column.type());
      if (value == null) {
        return ANY;
      }
      values.add(value);
    }
    return values.isEmpty() || values.size() > IN_MAX
        ? ANY
        : Expressions.in(column.name(), values.toArray());
  }

  private Expression nullness(Expr operand, boolean isNull) {
    NestedField column = column(operand);
    if (column == null || !column.type().isPrimitiveType()) {
      return ANY;
    }
    return isNull ? Expressions.isNull(column.name()) : Expressions.notNull(column.name());
  }

  /**
   * Converts {@code LIKE 'prefix%'} to an Iceberg predicate. Any other function call yields the
   * always-true predicate, which skips no files.
   */
  private Expression function(Expr.Call call) {
    boolean backslashEscapes =
        call.name().equals("like_escape")
            && call.arguments().size() == 3
            && call.arguments().getLast() instanceof Expr.Literal escape
            && escape.text().equals("\\");
    if (!backslashEscapes && (!call.name().equals("~~") || call.arguments().size() != 2)) {
      return ANY;
    }
    NestedField column = column(call.arguments().get(0));
    Constant pattern = Constant.of(call.arguments().get(1), parameters);
    if (column == null || pattern == null || column.type().typeId() != Type.TypeID.STRING) {
      return ANY;
    }
    String text = pattern.text();
    int wildcard = 0;
    while (wildcard < text.length() && "%_\\".indexOf(text.charAt(wildcard)) < 0) {
      wildcard++;
    }
    return wildcard == 0 ? ANY : Expressions.startsWith(column.name(), text.substring(0, wildcard));
  }

  private @Nullable NestedField column(Expr expression) {
    // PostgreSQL's dialect widens a FLOAT. No constant of that type is used to skip files.
    return expression.unwidened() instanceof Expr.Column column ? scope.find(column.path()) : null;
  }
}
