package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the stars that start a recursion, to whose scales DuckDB rounds each step. Stateless. */
final class RecursiveStars {
  private RecursiveStars() {}

  /** A step that repeats the star of the same table has the same types, so the scales can stay. */
  static boolean mayRound(Query.Select select) {
    if (!SelectRules.isAnchor(select)
        || !(SelectRules.outermost(select).parent() instanceof Query.Recursive recursion)) {
      return false;
    }
    List<Query.Select> steps = SelectRules.operands(recursion.step());
    return IntStream.range(0, select.items().size())
        .filter(i -> select.items().get(i) instanceof Expr.Star)
        .anyMatch(
            i -> {
              List<String> table = findTable(select, i);
              return table.isEmpty()
                  || steps.stream().anyMatch(step -> !findTable(step, i).equals(table));
            });
  }

  /** Returns the name of the only table that the star at an index selects; otherwise empty. */
  static List<String> findTable(Query.Select select, int index) {
    if (index >= select.items().size()
        || !(select.items().get(index) instanceof Expr.Star star && star.isPlain())) {
      return List.of();
    }
    List<FromItem> sources = new ArrayList<>();
    select
        .from()
        .walk(
            node -> {
              if (node instanceof FromItem item
                  && (star.qualifier().isEmpty() || star.qualifier().equals(item.label()))) {
                sources.add(item);
              }
              return node instanceof FromItem.Join;
            });
    return sources.size() == 1 && sources.getFirst() instanceof FromItem.Table table
        ? table.path()
        : List.of();
  }
}
