package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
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

  private final Map<Expr, String> temporaryNames = new IdentityHashMap<>();
  private final Map<Query.Select, Map<String, String>> restoredNames = new IdentityHashMap<>();
  private final Map<Query.Select, List<Fragment>> addedKeys = new IdentityHashMap<>();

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
    if (select.qualify() != null || !seesOuterColumns(select)) {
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

  /** Returns the temporary name of an item, which {@link #complete} changes back to the alias. */
  String hide(Query.Select select, int index, String alias) {
    String name = "_item" + index;
    temporaryNames.put(select.items().get(index), name);
    restoredNames.computeIfAbsent(select, _ -> new HashMap<>()).put(name, alias);
    return name;
  }

  /** Returns the temporary name of an item, or else the alias. */
  String nameOf(Expr item, String alias) {
    return temporaryNames.getOrDefault(item, alias);
  }

  /** Makes {@link #complete} add a key to GROUP BY. */
  void addGroupKey(Query.Select select, Fragment key) {
    addedKeys.computeIfAbsent(select, _ -> new ArrayList<>()).add(key);
  }

  /** Gives a rebuilt SELECT its added keys and, if they are visible, the names of its columns. */
  Fragment complete(Query.Select select, Fragment rebuilt) {
    Fragment result = rebuilt;
    for (Fragment key : addedKeys.getOrDefault(select, List.of())) {
      result = result.withGroupKey(key);
    }
    Map<String, String> names = restoredNames.get(select);
    return names != null && showsNames(select) ? result.selectRenamed(names) : result;
  }

  private static boolean showsNames(Query query) {
    Query outer = query;
    while (outer.parent() instanceof Query.SetOperation operation) {
      if (operation.byName()
          || operation.children().stream().anyMatch(Query.OrderBy.class::isInstance)) {
        return true;
      }
      outer = operation;
    }
    return outer.parent() instanceof Query.Recursive recursive
        ? recursive.anchor() == outer
        : !(outer.parent() instanceof Expr.Subquery);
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
