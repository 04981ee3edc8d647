package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the column names of a catalog query to system relations. A name whose meaning is not
 * certain is not resolved. Immutable.
 */
record QueryScopes(ParsedStatement query) {
  /** A column of one reference to a system relation. */
  record Column(FromItem.Table table, String name) {
    String relation() {
      return table.path().getLast();
    }
  }

  /**
   * Resolves an expression that is a column.
   *
   * @param scope the FROM clause, or the join in whose condition the expression is
   */
  Optional<Column> resolve(Expr expression, FromItem scope) {
    if (!(expression.unwidened() instanceof Expr.Column column)) {
      return Optional.empty();
    }
    List<String> path = column.path();
    boolean qualified =
        path.size() == 2
            || (path.size() == 3
                && path.getFirst().equals(SystemRelations.ENGINE_INFORMATION_SCHEMA));
    if (!qualified) {
      return path.size() == 1 ? findOnly(scope.leaves(), path.getLast()) : Optional.empty();
    }
    String label = path.get(path.size() - 2);
    for (FromItem from = scope; from != null; from = findOuter(from).orElse(null)) {
      List<FromItem> named =
          from.leaves().stream().filter(item -> item.label().equalsIgnoreCase(label)).toList();
      if (!named.isEmpty()) {
        return named.size() == 1 ? findOnly(named, path.getLast()) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private Optional<Column> findOnly(List<FromItem> items, String name) {
    List<Column> found = new ArrayList<>();
    for (FromItem item : items) {
      if (item instanceof FromItem.Table table
          && query.tables().containsKey(table)
          && table.columnAliases().isEmpty()
          && SystemRelations.ofEngineName(table.path()).shape().columns().stream()
              .anyMatch(column -> column.name().equals(name))) {
        found.add(new Column(table, name));
      }
    }
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  /** Returns the FROM clause of the query that has this one as a subquery in an expression. */
  private static Optional<FromItem> findOuter(FromItem from) {
    if (!(from.parent() instanceof Query.Select inner)
        || !(inner.parent() instanceof Expr.Subquery)) {
      return Optional.empty();
    }
    Node outer = inner.parent();
    while (outer instanceof Expr) {
      outer = outer.parent();
    }
    return outer instanceof Query.Select select ? Optional.of(select.from()) : Optional.empty();
  }
}
