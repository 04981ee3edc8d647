package dev.weir.engine.planner;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the columns that a query may read from each table, erring on the side of too many. Matches
 * by name only, without binding: any identifier that equals a column name counts as a reference.
 */
final class NeededColumns {
  private final Set<Node> tables;
  private final Set<String> names = new HashSet<>();
  private final Set<Node> whole = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Tables whose columns the query uses by position. */
  private final Set<Node> ordered = Collections.newSetFromMap(new IdentityHashMap<>());

  private NeededColumns(Set<Node> tables) {
    this.tables = tables;
  }

  /** Analyzes a query, including its common table expressions and subqueries. */
  static NeededColumns of(ParsedStatement statement) {
    NeededColumns needed = new NeededColumns(statement.tables().keySet());
    statement.root().findAll(Node.class).forEach(needed::read);
    return needed;
  }

  /** Returns a predicate on column names that selects the needed columns of a table reference. */
  Predicate<String> of(Node table) {
    return whole.contains(table) ? column -> true : this::isNamed;
  }

  /**
   * Returns whether the result depends on the table's set and order of columns, as with {@code *}
   * or positional column aliases.
   */
  boolean dependsOnOrder(Node table) {
    return ordered.contains(table);
  }

  /** Returns whether the name occurs anywhere in the query. */
  boolean isNamed(String column) {
    return names.contains(column.toLowerCase(Locale.ROOT));
  }

  private void read(Node node) {
    switch (node) {
      case Expr.Column column -> readColumn(column.path());
      case Expr.Star star when !isOrderByAll(star) && !isExistenceTest(star) -> readStar(star);
      case Expr.Positional _ -> addOrdered(tablesAround(node));
      case FromItem.Table table when !table.columnAliases().isEmpty() -> addOrdered(List.of(table));
      case FromItem.Join join -> readJoin(join);
      case FromItem.Pivot pivot -> addOrdered(tablesIn(pivot));
      case FromItem.Show _ -> whole.addAll(tables);
      default -> {} // Refers to columns only through its children.
    }
  }

  /**
   * Records the columns that a reference such as {@code x}, {@code t.x} or {@code x.field} needs. A
   * bare table name {@code t} needs all columns of that table.
   */
  private void readColumn(List<String> path) {
    path.forEach(this::addName);
    if (!path.isEmpty()) {
      whole.addAll(tablesNamed(path.getLast()));
    }
  }

  private void readStar(Expr.Star star) {
    String relation = star.qualifier();
    if (relation.isEmpty()) {
      addOrdered(tablesAround(star));
    } else {
      // The qualifier before .* is either a table or a struct column.
      addOrdered(tablesNamed(relation));
      addName(relation);
    }
  }

  /** The star of {@code ORDER BY ALL} refers to the SELECT list, not to all table columns. */
  private static boolean isOrderByAll(Expr.Star star) {
    return star.selector() == null
        && star.parent() instanceof Query.OrderBy order
        && order.parent() instanceof Query.Select;
  }

  /** Detects {@code EXISTS (SELECT * …)} whose row count is independent of its select list. */
  private static boolean isExistenceTest(Expr.Star star) {
    return star.parent() instanceof Query.Select select
        && select.parent() instanceof Expr.Subquery subquery
        && subquery.exists()
        && select.isUngrouped()
        && select.modifiers().isEmpty()
        && select.items().contains(star);
  }

  private void readJoin(FromItem.Join join) {
    join.using().forEach(this::addName);
    if (join.pairing() == FromItem.Pairing.NATURAL) {
      whole.addAll(tablesIn(join));
    }
  }

  private void addName(String name) {
    names.add(name.toLowerCase(Locale.ROOT));
  }

  private void addOrdered(List<Node> named) {
    whole.addAll(named);
    ordered.addAll(named);
  }

  /** Returns the table references with the given name or alias. */
  private List<Node> tablesNamed(String name) {
    return tables.stream()
        .filter(table -> table instanceof FromItem item && item.label().equalsIgnoreCase(name))
        .toList();
  }

  /** Returns the tables in the FROM clause of the innermost enclosing SELECT. */
  private static List<Node> tablesAround(Node node) {
    for (Node outer = node; outer != null; outer = outer.parent()) {
      if (outer instanceof Query.Select select) {
        return tablesIn(select.from());
      }
    }
    return List.of();
  }

  /** Returns the tables of a FROM clause that a star in its SELECT expands to. */
  private static List<Node> tablesIn(FromItem from) {
    List<Node> found = new ArrayList<>();
    from.walk(
        node -> {
          if (node instanceof FromItem.Table) {
            found.add(node);
          }
          return node instanceof FromItem.Join || node instanceof FromItem.Pivot;
        });
    return found;
  }
}
