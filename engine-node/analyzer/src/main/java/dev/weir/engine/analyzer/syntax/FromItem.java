package dev.weir.engine.analyzer.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An item of a FROM clause. */
public sealed interface FromItem extends Node {
  /** Returns the new names of the leading columns, as in {@code AS t(a, b)}. */
  default List<String> columnAliases() {
    return NodeReader.strings(origin().json.path("column_name_alias"));
  }

  /** Returns the name that qualifies the item's columns: its alias, or else its table name. */
  default String label() {
    return alias().isEmpty() && this instanceof Table table ? table.path().getLast() : alias();
  }

  /** Lists the items of a join from left to right, with nested joins flattened; else this item. */
  default List<FromItem> leaves() {
    List<FromItem> items = new ArrayList<>();
    walk(
        node -> {
          if (node instanceof FromItem item && !(node instanceof Join)) {
            items.add(item);
          }
          return node instanceof Join;
        });
    return items;
  }

  /** The name of a table, view or CTE, optionally with {@code AT (atUnit => at)}. */
  record Table(Origin origin, List<String> path, @Nullable String atUnit, @Nullable Expr at)
      implements FromItem {
    /**
     * Returns the CTE that the name refers to, or null if DuckDB looks it up in the catalog. A CTE
     * is visible to later CTEs, to the query body and, if it is recursive, to its own step, also as
     * {@code recurring.name}.
     */
    public Query.@Nullable Cte findCte() {
      boolean recurring = path.size() == 2 && isSame(path.getFirst(), "recurring");
      for (Node inner = this;
          inner != null && (path.size() == 1 || recurring);
          inner = inner.parent()) {
        if (inner.parent() instanceof Query.Recursive body
            && inner == body.step()
            && body.parent() instanceof Query.Cte cte
            && isSame(path.getLast(), cte.name())) {
          return cte;
        }
        List<Query.Cte> ctes =
            !recurring && inner.parent() instanceof Query query ? query.ctes() : List.of();
        for (int i = 0; i < ctes.size() && ctes.get(i) != inner; i++) {
          if (isSame(path.getLast(), ctes.get(i).name())) {
            return ctes.get(i);
          }
        }
      }
      return null;
    }

    /** DuckDB ignores only the case of ASCII letters. A wider match would hide a table. */
    private static boolean isSame(String own, String name) {
      return own.equalsIgnoreCase(name)
          && IntStream.range(0, own.length())
              .allMatch(
                  i ->
                      own.charAt(i) == name.charAt(i)
                          || (own.charAt(i) < 0x80 && name.charAt(i) < 0x80));
    }
  }

  /** A join. A comma is an inner join with {@link Pairing#CROSS}. */
  record Join(
      Origin origin,
      JoinType type,
      Pairing pairing,
      FromItem left,
      FromItem right,
      @Nullable Expr condition,
      List<String> using)
      implements FromItem {}

  /** Determines the rows that a join preserves. */
  enum JoinType {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    SEMI,
    ANTI,
    OTHER
  }

  /** How a join pairs rows. {@code OTHER} includes ASOF and POSITIONAL. */
  enum Pairing {
    REGULAR,
    NATURAL,
    CROSS,
    OTHER
  }

  /** A subquery, or a parenthesized join with an alias. */
  record Subquery(Origin origin, Query query) implements FromItem {}

  /** A call of a table function. */
  record TableFunction(Origin origin, Expr.Call call, boolean withOrdinality) implements FromItem {}

  /** A VALUES list. */
  record Values(Origin origin, List<List<Expr>> rows) implements FromItem {}

  /** A PIVOT or UNPIVOT. */
  record Pivot(Origin origin, FromItem source) implements FromItem {}

  /** A SHOW or, if {@code describesQuery}, a DESCRIBE or SUMMARIZE of a query or table. */
  record Show(Origin origin, boolean describesQuery) implements FromItem {}

  /** The FROM item of a SELECT without a FROM clause. */
  record Empty(Origin origin) implements FromItem {}

  /** Any other kind. */
  record Other(Origin origin) implements FromItem {}
}
