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
 * Which columns of the tables that it names one query may look at; never too few. Found by names
 * alone, without binding: whatever is called like a column may be it. Without recursion, because
 * trees are deep. Pure.
 */
final class NeededColumns {
  /** A node, and the tables in the FROM of the innermost SELECT around it. */
  private record Visit(JsonNode node, List<JsonNode> from) {}

  private final Map<JsonNode, TableReference> tables;
  private final Deque<Visit> open = new ArrayDeque<>();
  private final Set<String> names = new HashSet<>();
  private final Set<JsonNode> whole = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Tables whose columns the query takes in their order. */
  private final Set<JsonNode> ordered = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Expressions whose value nobody looks at. */
  private final Set<JsonNode> idle = Collections.newSetFromMap(new IdentityHashMap<>());

  private NeededColumns(Map<JsonNode, TableReference> tables) {
    this.tables = tables;
  }

  /** Reads the tree of a query, common table expressions and subqueries included. */
  static NeededColumns of(ParsedStatement statement) {
    NeededColumns needed = new NeededColumns(statement.tables());
    needed.open.push(new Visit(statement.root(), List.of()));
    while (!needed.open.isEmpty()) {
      needed.read(needed.open.pop());
    }
    return needed;
  }

  /** Which columns of the table that a node of the tree names. */
  Predicate<String> of(JsonNode table) {
    return whole.contains(table) ? column -> true : this::isNamed;
  }

  /**
   * Whether the answer depends on which columns the table has and on their order, as with {@code *}
   * and with names that are given to columns by their place.
   */
  boolean inOrder(JsonNode table) {
    return ordered.contains(table);
  }

  /** Whether anything in the query is called so. */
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
        open.push(new Visit(child, from));
      }
    }
  }

  /** {@code x}, {@code t.x}, {@code x.field} and so on; {@code t} alone is the whole row. */
  private void readColumn(List<String> path) {
    path.forEach(this::addName);
    if (!path.isEmpty()) {
      whole.addAll(called(path.getLast()));
    }
  }

  private void readStar(JsonNode star, List<JsonNode> from) {
    String relation = SyntaxTree.text(star, "relation_name");
    if (idle.contains(star)) {
      return;
    }
    if (relation.isEmpty()) {
      addOrdered(from);
    } else {
      // A table, or a column with fields.
      addOrdered(called(relation));
      addName(relation);
    }
  }

  /** {@code ORDER BY ALL} is a star that stands for what is selected; it has no expression. */
  private void readOrder(JsonNode select) {
    for (JsonNode modifier : select.path("modifiers")) {
      for (JsonNode order : modifier.path("orders")) {
        JsonNode expression = order.path("expression");
        if (!expression.hasNonNull("expr")) {
          idle.add(expression);
        }
      }
    }
  }

  /** {@code EXISTS (SELECT * …)} asks for a row and looks at none of its columns. */
  private void readSubquery(JsonNode subquery) {
    JsonNode select = subquery.path("subquery").path("node");
    if (SyntaxTree.text(subquery, "subquery_type").endsWith("EXISTS") && isPlain(select)) {
      select.path("select_list").forEach(idle::add);
    }
  }

  /** Whether a SELECT has as many rows whatever it selects. */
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

  /** The tables that the query calls so. */
  private List<JsonNode> called(String name) {
    List<JsonNode> found = new ArrayList<>();
    tables.forEach(
        (node, reference) -> {
          String called =
              reference.alias().isEmpty() ? reference.path().getLast() : reference.alias();
          if (called.equalsIgnoreCase(name)) {
            found.add(node);
          }
        });
    return found;
  }

  /** The tables of a FROM that a star in its SELECT stands for. */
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
