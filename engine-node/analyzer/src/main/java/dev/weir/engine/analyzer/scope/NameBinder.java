package dev.weir.engine.analyzer.scope;

import dev.weir.engine.analyzer.scope.Scope.Column;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binds a name in a select list or in a FROM item, searching from its own SELECT outwards. Not
 * thread-safe.
 */
public record NameBinder(ScopeResolver scopes) {
  /**
   * Returns the source of {@code column}, {@code table.column}, {@code column.field} or a whole
   * row. It is unknown if the name is ambiguous, and null if no scope has the name.
   */
  public @Nullable Source bind(Expr.Column name) {
    Source found = null;
    for (Node inner = name; found == null && inner.parent() instanceof Node outer; inner = outer) {
      if (outer instanceof Query.Select select && inner instanceof Expr item) {
        List<Expr> earlier = select.items().stream().takeWhile(each -> each != item).toList();
        found = bind(name.path(), select.from(), earlier);
      } else if (outer instanceof FromItem.Join join && inner == join.right()) {
        found = bind(name.path(), join.left(), List.of());
      }
    }
    return found;
  }

  /** Tries the readings of a name in DuckDB's order. */
  private @Nullable Source bind(List<String> path, FromItem from, List<Expr> earlier) {
    Scope<Source> scope = scopes.resolve(from).orElse(null);
    if (scope == null) {
      return new Source.Unknown();
    }
    Source found = path.size() > 1 ? bindColumn(scope, path, 1) : null;
    if (found == null) {
      found = bindColumn(scope, path, 0);
    }
    if (found == null) {
      found = bindAlias(earlier, path);
    }
    // The table may be qualified by a namespace and a catalog.
    for (int index = 2; found == null && index < path.size(); index++) {
      found = bindColumn(scope, path, index);
    }
    return found == null && path.size() == 1 ? bindRow(scope, path.getFirst()) : found;
  }

  /** Reads the part at {@code index} as the column, and the part before it as its table. */
  private static @Nullable Source bindColumn(Scope<Source> scope, List<String> path, int index) {
    List<Column<Source>> columns =
        scope.find(index == 0 ? "" : path.get(index - 1), path.get(index));
    return switch (columns.size()) {
      case 0 -> null;
      case 1 -> field(columns.getFirst().value(), path, index);
      default -> new Source.Unknown();
    };
  }

  private static @Nullable Source bindAlias(List<Expr> earlier, List<String> path) {
    return earlier.stream()
        .filter(item -> Scope.isSame(item.alias(), path.getFirst()))
        .findFirst()
        .map(item -> field(new Source.Computed(item), path, 0))
        .orElse(null);
  }

  private static @Nullable Source bindRow(Scope<Source> scope, String label) {
    List<Source> row = scope.expand(label).stream().map(Column::value).toList();
    return row.isEmpty() ? null : new Source.Combined(row);
  }

  private static Source field(Source column, List<String> path, int index) {
    return index == path.size() - 1
        ? column
        : new Source.Field(column, path.subList(index + 1, path.size()));
  }
}
