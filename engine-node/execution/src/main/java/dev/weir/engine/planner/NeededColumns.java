package dev.weir.engine.planner;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.parse.TableReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the columns that a query may read from each table, erring on the side of too many. Matches
 * by name only, without binding: any identifier that equals a column name counts as a reference.
 * Iterative, because syntax trees can be very deep.
 */
final class NeededColumns {
  /** A node to visit, with the tables in the FROM clause of the innermost enclosing SELECT. */
  private record Visit(JsonNode node, List<JsonNode> from) {}

  private final Map<JsonNode, TableReference> tables;
  private final Deque<Visit> pending = new ArrayDeque<>();
  private final Set<String> names = new HashSet<>();
  private final Set<JsonNode> whole = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Tables whose columns the query uses by position. */
  private final Set<JsonNode> ordered = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Expressions whose values are never used. */
  private final Set<JsonNode> unused = Collections.newSetFromMap(new IdentityHashMap<>());

  private NeededColumns(Map<JsonNode, TableReference> tables) {
    this.tables = tables;
  }

  /** Analyzes a query, including its common table expressions and subqueries. */
  static NeededColumns of(ParsedStatement statement) {
    NeededColumns needed = new NeededColumns(statement.tables());
    needed.pending.push(new Visit(statement.root(), List.of()));
    while (!needed.pending.isEmpty()) {
      needed.read(needed.pending.pop());
    }
    return needed;
  }

  /** Returns a predicate on column names that selects the needed columns of a table reference. */
  Predicate<String> of(JsonNode table) {
    return whole.contains(table) ? column -> true : this::isNamed;
  }

  /**
   * Returns whether the result depends on the table's set and order of columns, as with {@code *}
   * or positional column aliases.
   */
  boolean dependsOnOrder(JsonNode table) {
    return ordered.contains(table);
  }

  /** Returns whether the name occurs anywhere in the query. */
  boolean isNamed(String column) {
    return names.contains(column.toLowerCase(Locale.ROOT));
  }

  private void read(Visit visit) {
    JsonNode node = visit.node();
    List<JsonNode> from = visit.from();
    switch (SyntaxTree.text(node, "type")) {
      case "SELECT_NODE" -> {
        from = tablesIn(node.path("from_table"));
        readOrder(node);
      }
      case "COLUMN_REF" -> readColumn(SyntaxTree.texts(node, "column_names"));
      case "STAR" -> readStar(node, from);
      case "POSITIONAL_REFERENCE" -> addOrdered(from);
      case "SUBQUERY" -> readSubquery(node);
      case "BASE_TABLE" -> {
        if (!SyntaxTree.texts(node, "column_name_alias").isEmpty()) {
          addOrdered(List.of(node));
        }
      }
      case "JOIN" -> readJoin(node);
      case "PIVOT" -> addOrdered(tablesIn(node.path("source")));
      case "SHOW_REF" -> whole.addAll(tables.keySet());
      default -> {}
    }
    for (JsonNode child : node) {
      if (child.isContainerNode()) {
        pending.push(new Visit(child, from));
      }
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

  private void readStar(JsonNode star, List<JsonNode> from) {
    String relation = SyntaxTree.text(star, "relation_name");
    if (unused.contains(star)) {
      return;
    }
    if (relation.isEmpty()) {
      addOrdered(from);
    } else {
      // The qualifier before .* is either a table or a struct column.
      addOrdered(tablesNamed(relation));
      addName(relation);
    }
  }

  /**
   * Marks the star that DuckDB generates for {@code ORDER BY ALL} as unused: it refers to the
   * SELECT list, not to all table columns.
   */
  private void readOrder(JsonNode select) {
    for (JsonNode modifier : select.path("modifiers")) {
      for (JsonNode order : modifier.path("orders")) {
        JsonNode expression = order.path("expression");
        if (!expression.hasNonNull("expr")) {
          unused.add(expression);
        }
      }
    }
  }

  /** Ignores the select list of {@code EXISTS (SELECT * …)}, which only tests for a row. */
  private void readSubquery(JsonNode subquery) {
    JsonNode select = subquery.path("subquery").path("node");
    if (SyntaxTree.text(subquery, "subquery_type").endsWith("EXISTS") && isPlain(select)) {
      select.path("select_list").forEach(unused::add);
    }
  }

  /** Returns whether a SELECT's row count is independent of its select list. */
  private static boolean isPlain(JsonNode select) {
    return SyntaxTree.text(select, "type").equals("SELECT_NODE")
        && SyntaxTree.text(select, "aggregate_handling").equals("STANDARD_HANDLING")
        && select.path("modifiers").isEmpty()
        && select.path("group_expressions").isEmpty()
        && !select.hasNonNull("having")
        && !select.hasNonNull("qualify");
  }

  private void readJoin(JsonNode join) {
    SyntaxTree.texts(join, "using_columns").forEach(this::addName);
    if (SyntaxTree.text(join, "ref_type").equals("NATURAL")) {
      whole.addAll(tablesIn(join));
    }
  }

  private void addName(String name) {
    names.add(name.toLowerCase(Locale.ROOT));
  }

  private void addOrdered(List<JsonNode> named) {
    whole.addAll(named);
    ordered.addAll(named);
  }

  /** Returns the table references with the given name or alias. */
  private List<JsonNode> tablesNamed(String name) {
    List<JsonNode> found = new ArrayList<>();
    tables.forEach(
        (node, reference) -> {
          String label =
              reference.alias().isEmpty() ? reference.path().getLast() : reference.alias();
          if (label.equalsIgnoreCase(name)) {
            found.add(node);
          }
        });
    return found;
  }

  /** Returns the tables of a FROM clause that a star in its SELECT expands to. */
  private List<JsonNode> tablesIn(JsonNode from) {
    List<JsonNode> found = new ArrayList<>();
    Deque<JsonNode> rest = new ArrayDeque<>(List.of(from));
    while (!rest.isEmpty()) {
      JsonNode item = rest.pop();
      switch (SyntaxTree.text(item, "type")) {
        case "JOIN" -> {
          rest.push(item.path("left"));
          rest.push(item.path("right"));
        }
        case "PIVOT" -> rest.push(item.path("source"));
        default -> {
          if (tables.containsKey(item)) {
            found.add(item);
          }
        }
      }
    }
    return found;
  }
}
