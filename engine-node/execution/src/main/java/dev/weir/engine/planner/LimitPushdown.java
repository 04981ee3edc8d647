package dev.weir.engine.planner;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * Finds the row limit that can be pushed down to a single-table query: its LIMIT plus OFFSET,
 * provided that no clause filters, reorders or aggregates the rows. Stateless.
 */
public final class LimitPushdown {
  private LimitPushdown() {}

  /** Returns how many table rows are enough to answer the query, or 0 if all rows may be needed. */
  public static long of(ParsedStatement statement, Resolution resolution) {
    if (!(statement.root() instanceof Query.Select select)) {
      return 0;
    }
    boolean plain =
        resolution.relations().size() == 1
            && statement.tables().size() == 1
            && statement.tables().containsKey(select.from())
            && resolution.relations().values().iterator().next().policy().getRowFiltersCount() == 0
            && select.ctes().isEmpty()
            && select.isUngrouped()
            && select.where() == null
            && !select.isSampled()
            && !select.from().isSampled()
            && select.items().stream().allMatch(LimitPushdown::isColumns)
            && select.modifiers().size() == 1;
    if (!plain || !(select.modifiers().getFirst() instanceof Query.Limit limit)) {
      return 0;
    }
    Long rows = number(limit.rows());
    Long offset = limit.offset() == null ? Long.valueOf(0) : number(limit.offset());
    // At least 1, because 0 means no limit.
    return rows == null || offset == null ? 0 : Math.max(1, rows + offset);
  }

  /** Any other item may aggregate rows or expand one row into many. */
  private static boolean isColumns(Expr item) {
    return item instanceof Expr.Column
        || (item instanceof Expr.Star star && star.replaced().isEmpty());
  }

  private static @Nullable Long number(@Nullable Expr expression) {
    return expression instanceof Expr.Literal literal
            && literal.kind() == Expr.LiteralKind.INTEGER
            && literal.text().matches("[0-9]{1,15}")
        ? Long.valueOf(literal.text())
        : null;
  }
}
