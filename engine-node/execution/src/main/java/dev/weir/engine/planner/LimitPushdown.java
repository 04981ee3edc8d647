package dev.weir.engine.planner;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.resolve.Resolution;
import org.jspecify.annotations.Nullable;

/**
 * Finds the row limit that can be pushed down to a single-table query: its LIMIT plus OFFSET,
 * provided that no clause filters, reorders or aggregates the rows. Stateless.
 */
public final class LimitPushdown {
  private LimitPushdown() {}

  /** Returns how many table rows are enough to answer the query, or 0 if all rows may be needed. */
  public static long of(ParsedStatement statement, Resolution resolution) {
    JsonNode select = statement.root();
    boolean plain =
        resolution.relations().size() == 1
            && statement.tables().size() == 1
            && statement.tables().containsKey(select.path("from_table"))
            && resolution.relations().values().iterator().next().policy().getRowFiltersCount() == 0
            && SyntaxTree.text(select, "type").equals("SELECT_NODE")
            && SyntaxTree.text(select, "aggregate_handling").equals("STANDARD_HANDLING")
            && select.path("cte_map").path("map").isEmpty()
            && select.path("group_expressions").isEmpty()
            && !select.hasNonNull("where_clause")
            && !select.hasNonNull("having")
            && !select.hasNonNull("qualify")
            && !select.hasNonNull("sample")
            && !select.path("from_table").hasNonNull("sample")
            && select.path("modifiers").size() == 1;
    if (!plain) {
      return 0;
    }
    for (JsonNode item : select.path("select_list")) {
      // A function in the SELECT list rules out the pushdown, because it may aggregate rows or
      // expand one row into many.
      String type = SyntaxTree.text(item, "type");
      if (!type.equals("COLUMN_REF") && !type.equals("STAR")) {
        return 0;
      }
    }
    JsonNode limit = select.path("modifiers").path(0);
    if (!SyntaxTree.text(limit, "type").equals("LIMIT_MODIFIER")) {
      return 0;
    }
    Long rows = number(limit.path("limit"));
    Long offset = limit.hasNonNull("offset") ? number(limit.path("offset")) : Long.valueOf(0);
    // At least 1, because 0 means no limit.
    return rows == null || offset == null ? 0 : Math.max(1, rows + offset);
  }

  private static @Nullable Long number(JsonNode expression) {
    JsonNode literal = expression.path("literal");
    String text = SyntaxTree.text(literal, "text");
    return SyntaxTree.text(literal, "kind").equals("INTEGER") && text.matches("[0-9]{1,15}")
        ? Long.valueOf(text)
        : null;
  }
}
