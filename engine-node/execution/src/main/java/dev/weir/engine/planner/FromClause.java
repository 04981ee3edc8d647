package dev.weir.engine.planner;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The FROM clause of one SELECT: its tables and, for each table, the conditions that can be pushed
 * down to it. In an inner join, all conditions apply to both sides. In an outer join, the WHERE
 * clause and other enclosing conditions apply to the preserved side, and the ON condition applies
 * to the other side.
 */
final class FromClause {
  private final Map<JsonNode, List<JsonNode>> conditions = new IdentityHashMap<>();
  private final List<JsonNode> items = new ArrayList<>();
  private final Set<String> mergedColumns = new HashSet<>();
  private boolean natural;

  /** Reads the FROM and WHERE of a SELECT_NODE. */
  static FromClause of(JsonNode select) {
    FromClause from = new FromClause();
    List<JsonNode> where = new ArrayList<>();
    if (select.hasNonNull("where_clause")) {
      where.add(select.get("where_clause"));
    }
    from.read(select.path("from_table"), where);
    return from;
  }

  /** Returns the FROM items, with joins flattened. */
  List<JsonNode> items() {
    return items;
  }

  /** Returns the conditions that the rows of a base table must satisfy; empty if none are known. */
  List<JsonNode> conditionsOf(JsonNode table) {
    return conditions.getOrDefault(table, List.of());
  }

  /**
   * Returns whether this name may refer to a join column that USING or NATURAL merges from both
   * sides of an outer join.
   */
  boolean isMerged(String column) {
    return natural || mergedColumns.contains(column.toLowerCase(Locale.ROOT));
  }

  private void read(JsonNode table, List<JsonNode> inherited) {
    if (!SyntaxTree.text(table, "type").equals("JOIN")) {
      items.add(table);
      conditions.put(table, inherited);
      return;
    }
    String type = SyntaxTree.text(table, "join_type");
    String kind = SyntaxTree.text(table, "ref_type");
    List<JsonNode> on = new ArrayList<>();
    if (table.hasNonNull("condition")) {
      on.add(table.get("condition"));
    }
    if (!type.equals("INNER")) {
      natural |= kind.equals("NATURAL");
      SyntaxTree.texts(table, "using_columns")
          .forEach(column -> mergedColumns.add(column.toLowerCase(Locale.ROOT)));
    }
    boolean plain = kind.equals("REGULAR") || kind.equals("CROSS") || kind.equals("NATURAL");
    List<JsonNode> left = List.of();
    List<JsonNode> right = List.of();
    if (plain) {
      switch (type) {
        case "INNER" -> {
          left = joined(inherited, on);
          right = left;
        }
        case "LEFT" -> {
          left = inherited;
          right = on;
        }
        case "RIGHT" -> {
          left = on;
          right = inherited;
        }
        case "SEMI" -> {
          left = joined(inherited, on);
          right = on;
        }
        case "ANTI" -> {
          left = inherited;
          right = on;
        }
        default -> {}
      }
    }
    read(table.path("left"), left);
    read(table.path("right"), right);
  }

  private static List<JsonNode> joined(List<JsonNode> first, List<JsonNode> second) {
    List<JsonNode> joined = new ArrayList<>(first);
    joined.addAll(second);
    return joined;
  }
}
