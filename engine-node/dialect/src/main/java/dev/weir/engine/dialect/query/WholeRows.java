package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.FromItem.JoinType;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses {@code count(t)} and {@code t IS NULL} of a table's row, and JSON or an array of a row
 * that may be missing. In DuckDB, the row that an outer join fills with NULL is not NULL itself.
 */
final class WholeRows {
  private static final String EMBEDDING = "(row_)?to_jsonb?|jsonb?_(.*agg|build_.*)|array_agg";

  private final Translation translation;
  private final Set<String> tables;

  /** The tables that an outer join may fill with NULL. */
  private final Set<String> optional = new HashSet<>();

  WholeRows(Translation translation, Query root) {
    this.translation = translation;
    this.tables =
        root.findAll(FromItem.class).stream().map(FromItem::label).collect(Collectors.toSet());
    for (FromItem.Join join : root.findAll(FromItem.Join.class)) {
      if (join.type() == JoinType.LEFT || join.type() == JoinType.FULL) {
        addOptional(join.right());
      }
      if (join.type() == JoinType.RIGHT || join.type() == JoinType.FULL) {
        addOptional(join.left());
      }
    }
  }

  private void addOptional(FromItem side) {
    side.walk(
        node -> {
          if (node instanceof FromItem item) {
            optional.add(item.label());
          }
          return node instanceof FromItem.Join;
        });
  }

  /** Returns whether the operand was replaced. Only its type shows that it is not a column. */
  boolean checkOperand(Expr expression) {
    if (expression instanceof Expr.Call call && call.name().matches(EMBEDDING)) {
      return !isFiltered(call) && checkPresent(call.arguments());
    }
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

  private boolean checkPresent(List<Expr> arguments) {
    boolean replaced = false;
    for (Expr argument : arguments) {
      if (argument instanceof Expr.Column column
          && column.path().size() == 1
          && optional.contains(column.path().getFirst())) {
        translation.set(column, translation.get(column).in("pg_op_present_row", Kind.UNKNOWN));
        replaced = true;
      }
    }
    return replaced;
  }

  /** DuckDB evaluates the arguments of an aggregate also for the rows that FILTER rejects. */
  private static boolean isFiltered(Expr expression) {
    for (Node node = expression; node instanceof Expr; node = node.parent()) {
      if (node instanceof Expr.Call call && call.filter() != null) {
        return true;
      }
    }
    return false;
  }
}
