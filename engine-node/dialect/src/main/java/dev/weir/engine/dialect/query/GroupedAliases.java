package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.refresh.RowExpressions;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares an item whose name occurs in GROUP BY for a new name or type. That key denotes an input
 * column if there is one, and otherwise the item, which the syntax does not show. In both cases the
 * item has one value per group, so adding it as a key changes no group.
 */
final class GroupedAliases {
  private final Translation translation;
  private final AliasScopes scopes;

  GroupedAliases(Translation translation, AliasScopes scopes) {
    this.translation = translation;
    this.scopes = scopes;
  }

  /**
   * Returns whether the item may be converted, and warns if not. DuckDB would group by the
   * converted value, and then reject other uses of the original.
   */
  boolean prepareConversion(Query.Select select, Expr item, Fragment original) {
    if (isColumn(item, item.alias()) || !isReused(select, item)) {
      return true;
    }
    if (canBeKey(select, item)) {
      scopes.addGroupKey(select, original);
      return true;
    }
    translation.warn(
        "If the column %s is a decimal, the rows that are combined with it may be rounded to its scale. Group by its position instead of its name, or give it another alias if you mean an input column."
            .formatted(item.alias()));
    return false;
  }

  /**
   * Returns whether the item needs a temporary name, which the caller must add to GROUP BY. The
   * written key then denotes an input column, or an outer column, which is constant. Warns if the
   * item may hide an outer column and cannot be renamed.
   */
  boolean needsRenaming(Query.Select select, Expr item, String name) {
    if (isColumn(item, name)) {
      return false;
    }
    List<Expr.Column> uses =
        select.children().stream()
            .filter(
                child ->
                    child != item && !(child instanceof FromItem || child instanceof Query.Cte))
            .flatMap(child -> child.findAll(Expr.Column.class).stream())
            .filter(column -> name.equals(AliasScopes.findName(column)) && !isKey(select, column))
            .toList();
    // Only a direct use proves that the written key is still valid without the alias.
    if (canBeKey(select, item) && uses.stream().anyMatch(use -> isDirectlyIn(select, use))) {
      return true;
    }
    if (!uses.isEmpty()) {
      translation.warn(
          "In a subquery, the name %s may mean its result column, where PostgreSQL reads an outer column. Qualify the column, or choose another alias."
              .formatted(name));
    }
    return false;
  }

  private static boolean isColumn(Expr item, String name) {
    return item instanceof Expr.Column column && column.path().getLast().equals(name);
  }

  private static boolean isKey(Query.Select select, Expr.Column column) {
    return column.parent() instanceof Query.Modifier clause
        ? clause.parent() == select
        : column.alias().startsWith(SelectRules.ARRAY_KEY)
            || select.groupBy().stream().anyMatch(key -> key == column);
  }

  private static boolean isDirectlyIn(Query.Select select, Node node) {
    Node outer = node;
    while (outer != null && !(outer instanceof Query)) {
      outer = outer.parent();
    }
    return outer == select;
  }

  private static boolean canBeKey(Query.Select select, Expr item) {
    return select.grouping() == Query.Grouping.LIST
        && item.findAll(Query.class).isEmpty()
        && item.findAll(Expr.Call.class).stream()
            .map(Expr.Call::name)
            .allMatch(
                name ->
                    !Character.isLetter(name.charAt(0)) || RowExpressions.isDeterministic(name));
  }

  /** Returns whether a clause that is evaluated after grouping may read a column of the item. */
  private static boolean isReused(Query.Select select, Expr item) {
    Set<String> columns = listColumns(item).collect(Collectors.toSet());
    return !columns.isEmpty()
        && select.children().stream()
            .filter(child -> child != item && child != select.where())
            .filter(child -> child instanceof Expr || child instanceof Query.Modifier)
            .filter(child -> select.groupBy().stream().noneMatch(key -> key == child))
            .anyMatch(
                child ->
                    child instanceof Expr.Star || listColumns(child).anyMatch(columns::contains));
  }

  private static Stream<String> listColumns(Node node) {
    return node.findAll(Expr.Column.class).stream().map(column -> column.path().getLast());
  }
}
