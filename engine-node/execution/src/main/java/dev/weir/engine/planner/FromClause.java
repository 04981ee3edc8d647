package dev.weir.engine.planner;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The FROM clause of one SELECT: its tables and, for each table, the conditions that can be pushed
 * down to it. In an inner join, all conditions apply to both sides. In an outer join, the WHERE
 * clause and other enclosing conditions apply to the preserved side, and the ON condition applies
 * to the other side.
 */
final class FromClause {
  private record Sides(List<Expr> left, List<Expr> right) {}

  private final Map<FromItem, List<Expr>> conditions = new IdentityHashMap<>();
  private final List<FromItem> items = new ArrayList<>();
  private final Set<String> mergedColumns = new HashSet<>();
  private boolean natural;

  /** Reads the FROM and WHERE of a SELECT. */
  static FromClause of(Query.Select select) {
    FromClause from = new FromClause();
    from.read(select.from(), Stream.ofNullable(select.where()).toList());
    return from;
  }

  /** Returns the FROM items, with joins flattened. */
  List<FromItem> items() {
    return items;
  }

  /** Returns the conditions that the rows of a base table must satisfy; empty if none are known. */
  List<Expr> conditionsOf(FromItem table) {
    return conditions.getOrDefault(table, List.of());
  }

  /**
   * Returns whether this name may refer to a join column that USING or NATURAL merges from both
   * sides of an outer join.
   */
  boolean isMerged(String column) {
    return natural || mergedColumns.contains(column.toLowerCase(Locale.ROOT));
  }

  private void read(FromItem table, List<Expr> inherited) {
    if (!(table instanceof FromItem.Join join)) {
      items.add(table);
      conditions.put(table, inherited);
      return;
    }
    if (join.type() != FromItem.JoinType.INNER) {
      natural |= join.pairing() == FromItem.Pairing.NATURAL;
      join.using().forEach(column -> mergedColumns.add(column.toLowerCase(Locale.ROOT)));
    }
    List<Expr> on = Stream.ofNullable(join.condition()).toList();
    List<Expr> all = Stream.concat(inherited.stream(), on.stream()).toList();
    Sides sides =
        switch (join.pairing() == FromItem.Pairing.OTHER ? FromItem.JoinType.OTHER : join.type()) {
          case INNER -> new Sides(all, all);
          case LEFT, ANTI -> new Sides(inherited, on);
          case RIGHT -> new Sides(on, inherited);
          case SEMI -> new Sides(all, on);
          case FULL, OTHER -> new Sides(List.of(), List.of());
        };
    read(join.left(), sides.left());
    read(join.right(), sides.right());
  }
}
