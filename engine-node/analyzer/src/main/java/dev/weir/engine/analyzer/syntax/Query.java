package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A query or subquery. DuckDB parses VALUES, PIVOT and DESCRIBE as {@code SELECT * FROM …}. */
public sealed interface Query extends Node {
  /** Returns the common table expressions of the WITH clause, in order. */
  List<Cte> ctes();

  /** Returns a new node without content, for SQL that DuckDB has not parsed. */
  static Query opaque() {
    return new Other(new Origin(MissingNode.getInstance(), List.of()), List.of());
  }

  /** Returns the expression if the whole query is {@code SELECT expression}; otherwise null. */
  default @Nullable Expr loneExpression() {
    boolean lone = children().size() == 2 && !isSampled();
    return lone
            && this instanceof Select select
            && select.from() instanceof FromItem.Empty
            && select.isUngrouped()
        ? select.items().getFirst()
        : null;
  }

  /** A SELECT. */
  record Select(
      Origin origin,
      List<Cte> ctes,
      List<Expr> items,
      FromItem from,
      @Nullable Expr where,
      Grouping grouping,
      List<Expr> groupBy,
      @Nullable Expr having,
      @Nullable Expr qualify,
      List<Modifier> modifiers)
      implements Query {
    /** Returns whether there is no GROUP BY, HAVING or QUALIFY. The items may still aggregate. */
    public boolean isUngrouped() {
      return grouping == Grouping.NONE && having == null && qualify == null;
    }
  }

  /** The form of a GROUP BY clause. {@code SETS} includes ROLLUP and CUBE. */
  enum Grouping {
    NONE,
    LIST,
    SETS,
    ALL
  }

  /** A UNION or, if {@code union} is false, an EXCEPT or INTERSECT. */
  record SetOperation(
      Origin origin, List<Cte> ctes, boolean union, boolean byName, List<Query> operands)
      implements Query {}

  /** The body of a recursive common table expression: {@code anchor UNION step}. */
  record Recursive(Origin origin, List<Cte> ctes, Query anchor, Query step) implements Query {}

  /** Any other kind, such as a DELETE in a WITH clause. */
  record Other(Origin origin, List<Cte> ctes) implements Query {}

  /** A common table expression (CTE). */
  record Cte(Origin origin, String name, List<String> columnAliases, Query query) implements Node {}

  /** A clause that applies to the rows of a query's result or of an aggregate's input. */
  sealed interface Modifier extends Node {}

  /** An ORDER BY clause. {@code ORDER BY ALL} has a star as its key. */
  record OrderBy(Origin origin, List<Expr> keys) implements Modifier {}

  /** LIMIT and OFFSET in rows. */
  record Limit(Origin origin, @Nullable Expr rows, @Nullable Expr offset) implements Modifier {}

  /** Any other modifier, such as DISTINCT or a LIMIT in percent. */
  record OtherModifier(Origin origin) implements Modifier {}
}
