package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.postgres.Operand.Kind;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses {@code count(t)} and {@code t IS NULL} of a table's row. In DuckDB, the row that an outer
 * join fills with NULL is not NULL itself.
 */
final class WholeRows {
  private final Translation translation;
  private final Set<String> tables;

  WholeRows(Translation translation, Query root) {
    this.translation = translation;
    this.tables =
        root.findAll(FromItem.class).stream().map(FromItem::label).collect(Collectors.toSet());
  }

  /** Returns whether the operand was replaced. Only its type shows that it is not a column. */
  boolean checkOperand(Expr expression) {
    List<Expr> operands =
        switch (expression) {
          case Expr.Call call when call.name().equals("count") -> call.arguments();
          case Expr.Operation test
              when test.operator() == Operator.IS_NULL || test.operator() == Operator.IS_NOT_NULL ->
              test.operands();
          default -> List.of();
        };
    if (operands.size() == 1
        && operands.getFirst() instanceof Expr.Column column
        && column.path().size() == 1
        && tables.contains(column.path().getFirst())) {
      translation.set(column, translation.get(column).in("pg_op_not_row", Kind.UNKNOWN));
      return true;
    }
    return false;
  }
}
