package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares row constructors field by field. DuckDB treats a NULL field as an ordinary value. */
final class RowComparisons {
  private final Translation translation;
  private final RealOperands reals;

  RowComparisons(Translation translation) {
    this.translation = translation;
    this.reals = new RealOperands(translation);
  }

  /** Returns null unless all operands are rows of one length. */
  @Nullable Fragment rewrite(Expr.Operation operation) {
    List<List<Fragment>> rows = new ArrayList<>();
    for (Expr operand : operation.operands()) {
      if (!(operand instanceof Expr.Call row && row.name().equals("row"))
          || row.arguments().isEmpty()
          || row.arguments().stream().anyMatch(Expr.Star.class::isInstance)
          || (!rows.isEmpty() && rows.getFirst().size() != row.arguments().size())) {
        return null;
      }
      List<Operand> fields = translation.get(row.arguments());
      List<Operand> first =
          translation.get(((Expr.Call) operation.operands().getFirst()).arguments());
      List<Fragment> converted = new ArrayList<>();
      for (int i = 0; i < fields.size(); i++) {
        Operand value = read(fields.get(i), first.get(i), operation.operator());
        converted.add(
            reals.widen(row.arguments().get(i), value, listOpposite(operation, row, i)).sql());
      }
      rows.add(converted);
    }
    Operator operator = operation.operator();
    return switch (operator) {
      case IS_NULL, IS_NOT_NULL ->
          Fragment.operation(
              Operator.AND,
              rows.getFirst().stream().map(field -> Fragment.operation(operator, field)).toList());
      case EQUAL, IN ->
          Fragment.operation(
              Operator.OR, rows.stream().skip(1).map(row -> equal(rows.getFirst(), row)).toList());
      case NOT_EQUAL -> Fragment.operation(Operator.NOT, equal(rows.getFirst(), rows.getLast()));
      case LESS, LESS_OR_EQUAL -> order(rows.getFirst(), rows.getLast(), Operator.LESS, operator);
      case GREATER, GREATER_OR_EQUAL ->
          order(rows.getFirst(), rows.getLast(), Operator.GREATER, operator);
      case BETWEEN ->
          translation.isWrittenAs(operation, PostgresSyntax.SYMMETRIC)
              ? Fragment.operation(
                  Operator.OR,
                  between(rows.getFirst(), rows.get(1), rows.getLast()),
                  between(rows.getFirst(), rows.getLast(), rows.get(1)))
              : between(rows.getFirst(), rows.get(1), rows.getLast());
      default -> null;
    };
  }

  /** Returns the fields with which a field of a row is compared. */
  private static List<Expr> listOpposite(Expr.Operation operation, Expr row, int index) {
    List<Expr> rows = operation.operands();
    List<Expr> fields = new ArrayList<>();
    for (Expr other : row == rows.getFirst() ? rows.subList(1, rows.size()) : rows.subList(0, 1)) {
      if (other instanceof Expr.Call call && index < call.arguments().size()) {
        fields.add(call.arguments().get(index));
      }
    }
    return fields;
  }

  private static Operand read(Operand field, Operand other, Operator operator) {
    Operand value = UntypedLiterals.read(field, other);
    return operator.isOrdering() ? UntypedLiterals.asLabel(value, other) : value;
  }

  private static Fragment between(List<Fragment> row, List<Fragment> low, List<Fragment> high) {
    return Fragment.operation(
        Operator.AND,
        order(row, low, Operator.GREATER, Operator.GREATER_OR_EQUAL),
        order(row, high, Operator.LESS, Operator.LESS_OR_EQUAL));
  }

  private static Fragment equal(List<Fragment> left, List<Fragment> right) {
    List<Fragment> fields = new ArrayList<>();
    for (int i = 0; i < left.size(); i++) {
      fields.add(Fragment.operation(Operator.EQUAL, left.get(i), right.get(i)));
    }
    return Fragment.operation(Operator.AND, fields);
  }

  /** The first pair that is not equal decides, and yields NULL if it has a NULL. */
  private static Fragment order(
      List<Fragment> left, List<Fragment> right, Operator strict, Operator last) {
    Fragment result = Fragment.operation(last, left.getLast(), right.getLast());
    for (int i = left.size() - 2; i >= 0; i--) {
      Fragment before = Fragment.operation(strict, left.get(i), right.get(i));
      Fragment tied = Fragment.operation(Operator.EQUAL, left.get(i), right.get(i));
      Fragment rest = Fragment.operation(Operator.AND, tied, result);
      result = Fragment.operation(Operator.OR, before, rest);
    }
    return result;
  }
}
