package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.session.SessionOpener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the statement parameters that form an entire column value, as in {@code VALUES (?, ?)},
 * rather than part of an expression.
 */
final class BareParameters {
  private BareParameters() {}

  /** Returns whether the value consists of only a parameter. */
  static boolean isBare(SqlSlice value) {
    return value.parameters().size() == 1
        && value.parameters().getFirst().length() == value.text().length();
  }

  /**
   * Returns the zero-based column index of each parameter that forms an entire column value, keyed
   * by parameter index.
   */
  static Map<Integer, Integer> of(SqlSlice query, SessionOpener sessions) {
    ComposedSql sql = new ComposedSql().add(query);
    return query.parameters().isEmpty() ? Map.of() : of(sql.parse(sessions), sql);
  }

  /** Like {@link #of(SqlSlice, SessionOpener)}, for a query in the syntax tree of {@code sql}. */
  static Map<Integer, Integer> of(Query query, ComposedSql sql) {
    List<Integer> indexes = sql.indexes();
    Map<Integer, Integer> columns = new HashMap<>();
    for (List<Expr> row : rows(query)) {
      // The positions after a star are not known.
      for (int i = 0; i < row.size() && !(row.get(i) instanceof Expr.Star); i++) {
        if (row.get(i) instanceof Expr.Parameter parameter) {
          columns.put(indexes.get(Integer.parseInt(parameter.identifier()) - 1), i);
        }
      }
    }
    return columns;
  }

  /** Returns the select lists and VALUES rows whose positions are those of the result columns. */
  private static List<List<Expr>> rows(Query query) {
    List<List<Expr>> rows = new ArrayList<>();
    Deque<Query> pending = new ArrayDeque<>(List.of(query));
    while (!pending.isEmpty()) {
      Query next = pending.removeFirst();
      if (next instanceof Query.SetOperation set) {
        pending.addAll(set.byName() ? set.operands().subList(0, 1) : set.operands());
      } else if (next instanceof Query.Select select) {
        rows.addAll(
            select.from() instanceof FromItem.Values values
                ? values.rows()
                : List.of(select.items()));
      }
    }
    return rows;
  }
}
