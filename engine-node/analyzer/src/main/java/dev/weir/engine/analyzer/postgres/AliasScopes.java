package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the names of a subquery's columns from hiding the columns of an outer query. DuckDB looks a
 * name up in the select list before the outer query, so such a column gets a temporary name.
 */
final class AliasScopes {
  private final Translation translation;

  /** The tree does not show which subquery is LATERAL. */
  private final boolean lateral;

  AliasScopes(Translation translation) {
    this.translation = translation;
    this.lateral = Dialect.mentions(translation.text(), "lateral");
  }

  /** Returns the name of an unqualified column; otherwise null. */
  static @Nullable String findName(Node node) {
    return node instanceof Expr.Column column && column.path().size() == 1
        ? column.path().getFirst()
        : null;
  }

  /** Returns the folded names that may denote outer columns, and that can be replaced. */
  Set<String> listOuterNames(Query.Select select) {
    Set<String> names = new HashSet<>();
    Query outer = SelectRules.outermost(select);
    boolean replaceable =
        outer == select
            ? !(select.parent() instanceof Query.Recursive)
            : outer.parent() instanceof Expr.Subquery
                && outer.children().stream().noneMatch(Query.OrderBy.class::isInstance);
    if (!replaceable || select.qualify() != null || !seesOuterColumns(select)) {
      return names;
    }
    for (Expr.Column column : select.findAll(Expr.Column.class)) {
      boolean key = column.parent() instanceof Query.Modifier clause && clause.parent() == select;
      if (column.path().size() == 1 && !key) {
        names.add(CaseConflicts.fold(column.path().getFirst()));
      }
    }
    return names;
  }

  /**
   * Makes the keys of ORDER BY and DISTINCT ON use the temporary names.
   *
   * @param temporary the temporary name for each replaced name
   */
  void renameKeys(Query.Select select, Map<String, String> temporary) {
    for (Query.Modifier clause : select.modifiers()) {
      for (Node key : clause instanceof Query.Limit ? List.<Node>of() : clause.children()) {
        String name = findName(key);
        if (name != null && temporary.containsKey(name)) {
          translation.set(key, Operand.of(Fragment.column(List.of(temporary.get(name)))));
        }
      }
      translation.set(clause, Operand.of(translation.rebuild(clause)));
    }
  }

  private boolean seesOuterColumns(Query.Select select) {
    for (Node node = select; node != null; node = node.parent()) {
      if (node.parent() instanceof Expr.Subquery
          || (lateral && node.parent() instanceof FromItem.Join join && join.right() == node)) {
        return true;
      }
    }
    return false;
  }
}
