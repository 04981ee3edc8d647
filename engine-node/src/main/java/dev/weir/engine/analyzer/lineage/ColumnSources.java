package dev.weir.engine.analyzer.lineage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes column lineage: the table and view columns from which each result column of a query is
 * derived. Works on DuckDB's syntax tree and the resolved relations. Reports lineage as unknown
 * rather than guessing. Stateless between calls.
 */
final class ColumnSources {
  /** Maximum nesting depth of subqueries and joins. Deeper queries get no column lineage. */
  private static final int DEPTH_MAX = 200;

  /** Table functions that return a single column, mapped to that column's name. */
  private static final Map<String, String> ONE_COLUMN =
      Map.of(
          "generate_series", "generate_series",
          "numbers", "number",
          "numbers_mt", "number",
          "range", "range",
          "unnest", "unnest");

  private final ParsedStatement statement;
  private final Function<TableReference, @Nullable ResolvedRelation> relations;
  private final Expressions expressions = new Expressions(this::query);
  private int depth;

  private ColumnSources(
      ParsedStatement statement, Function<TableReference, @Nullable ResolvedRelation> relations) {
    this.statement = statement;
    this.relations = relations;
  }

  /**
   * Returns the source columns of a query.
   *
   * @param relations resolves the statement's table references
   * @return the sources of each result column, in order; null if lineage cannot be determined with
   *     certainty
   */
  static @Nullable List<Set<SourceColumn>> of(
      ParsedStatement statement, Function<TableReference, @Nullable ResolvedRelation> relations) {
    try {
      return new ColumnSources(statement, relations)
          .query(statement.root(), Scope.NOTHING).stream()
              .map(column -> column.value().columns())
              .toList();
    } catch (UncertainException e) {
      return null;
    }
  }

  private List<Column> query(JsonNode node, Scope around) {
    enter();
    Map<String, List<Column>> common = new HashMap<>(around.common());
    for (JsonNode entry : node.path("cte_map").path("map")) {
      JsonNode body = entry.path("value");
      List<Column> columns = query(body.path("query_node"), around.withCommon(Map.copyOf(common)));
      common.put(
          SyntaxTree.text(entry, "key").toLowerCase(Locale.ROOT),
          named(columns, "", SyntaxTree.texts(body, "aliases")));
    }
    Scope scope = around.withCommon(common);
    List<Column> columns =
        switch (SyntaxTree.text(node, "type")) {
          case "SELECT_NODE" -> select(node, scope);
          case "SET_OPERATION_NODE" -> combined(node, scope);
          default -> throw new UncertainException();
        };
    depth--;
    return columns;
  }

  private void enter() {
    if (++depth > DEPTH_MAX) {
      throw new UncertainException();
    }
  }

  private List<Column> combined(JsonNode node, Scope scope) {
    List<List<Column>> parts = new ArrayList<>();
    node.path("children").forEach(child -> parts.add(query(child, scope)));
    String type = SyntaxTree.text(node, "setop_type");
    if (parts.isEmpty()) {
      throw new UncertainException();
    }
    if (!type.startsWith("UNION")) {
      // In EXCEPT and INTERSECT, the other operands only filter rows and contribute no values.
      return parts.getFirst();
    }
    List<Column> all = new ArrayList<>(parts.getFirst());
    for (List<Column> part : parts.subList(1, parts.size())) {
      if (!type.equals("UNION_BY_NAME") && part.size() != all.size()) {
        throw new UncertainException();
      }
      for (int i = 0; i < part.size(); i++) {
        int at = type.equals("UNION_BY_NAME") ? placeOf(part.get(i), all) : i;
        if (at < 0) {
          all.add(part.get(i));
        } else {
          all.set(at, Column.of(all.get(at).name(), all.get(at).value().and(part.get(i).value())));
        }
      }
    }
    return all;
  }

  private static int placeOf(Column wanted, List<Column> columns) {
    if (wanted.name() == null) {
      throw new UncertainException();
    }
    return placeOf(wanted.name(), columns);
  }

  private static int placeOf(String name, List<Column> columns) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).isCalled(name) && !columns.get(i).merged()) {
        return i;
      }
    }
    return -1;
  }

  private List<Column> select(JsonNode node, Scope scope) {
    Scope inside = scope.with(from(node.path("from_table"), scope));
    List<Column> selected = new ArrayList<>();
    for (JsonNode item : node.path("select_list")) {
      if (SyntaxTree.text(item, "type").equals("STAR")) {
        selected.addAll(star(item, inside));
        continue;
      }
      Value value = expressions.read(item, inside);
      String alias = SyntaxTree.text(item, "alias");
      List<String> path = SyntaxTree.texts(item, "column_names");
      String own = path.isEmpty() ? null : path.getLast();
      selected.add(Column.of(alias.isEmpty() ? own : alias, value));
      if (!alias.isEmpty()) {
        inside.aliases().putIfAbsent(alias.toLowerCase(Locale.ROOT), value);
      }
    }
    return selected;
  }

  private List<Column> star(JsonNode star, Scope inside) {
    if (star.path("columns").asBoolean()
        || star.hasNonNull("expr")
        || !star.path("qualified_exclude_list").isEmpty()) {
      throw new UncertainException();
    }
    String relation = SyntaxTree.text(star, "relation_name");
    Set<String> excluded = Expressions.lower(SyntaxTree.texts(star, "exclude_list"));
    Map<String, Value> replaced = new HashMap<>();
    for (JsonNode entry : star.path("replace_list")) {
      replaced.put(
          SyntaxTree.text(entry, "key").toLowerCase(Locale.ROOT),
          expressions.read(entry.path("value"), inside));
    }
    Map<String, String> renamed = new HashMap<>();
    for (JsonNode entry : star.path("rename_list")) {
      renamed.put(
          SyntaxTree.text(entry.path("key"), "column").toLowerCase(Locale.ROOT),
          SyntaxTree.text(entry, "value"));
    }
    List<Column> columns = new ArrayList<>();
    for (Column column : inside.columns()) {
      String name = column.name() == null ? "" : column.name().toLowerCase(Locale.ROOT);
      if ((relation.isEmpty() ? !column.merged() : column.isOf(relation))
          && !excluded.contains(name)) {
        columns.add(
            Column.of(
                renamed.getOrDefault(name, column.name()),
                replaced.getOrDefault(name, column.value())));
      }
    }
    if (columns.isEmpty()) {
      // The star expands the fields of a struct, which are unknown here.
      throw new UncertainException();
    }
    return columns;
  }

  private List<Column> from(JsonNode table, Scope around) {
    enter();
    List<String> names = SyntaxTree.texts(table, "column_name_alias");
    String alias = SyntaxTree.text(table, "alias");
    List<Column> columns =
        switch (SyntaxTree.text(table, "type")) {
          case "EMPTY" -> List.of();
          case "BASE_TABLE" -> relation(table, alias, names, around);
          case "SUBQUERY" ->
              named(query(table.path("subquery").path("node"), around), alias, names);
          case "EXPRESSION_LIST" -> named(values(table, around), alias, names);
          case "TABLE_FUNCTION" -> named(List.of(function(table, around)), alias, names);
          case "JOIN" -> join(table, around);
          default -> throw new UncertainException();
        };
    depth--;
    return columns;
  }

  /**
   * Requalifies columns with a new relation name and renames the leading columns to {@code names}.
   */
  private static List<Column> named(List<Column> columns, String relation, List<String> names) {
    List<Column> named = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      named.add(column.in(relation, i < names.size() ? names.get(i) : column.name()));
    }
    return named;
  }

  private List<Column> relation(JsonNode table, String alias, List<String> names, Scope around) {
    TableReference reference = statement.tables().get(table);
    List<String> path = SyntaxTree.texts(table.path("qualified_name"), "path");
    String called = alias.isEmpty() ? path.getLast() : alias;
    if (reference == null) {
      List<Column> common = around.common().get(path.getLast().toLowerCase(Locale.ROOT));
      if (common == null) {
        // A recursive common table expression.
        throw new UncertainException();
      }
      return named(common, called, names);
    }
    ResolvedRelation relation = relations.apply(reference);
    if (relation == null || relation instanceof ResolvedSchemaView) {
      throw new UncertainException();
    }
    List<Column> columns =
        relation.columns().stream()
            .map(
                name ->
                    Column.of(name, Value.of(new SourceColumn(relation.name().toString(), name))))
            .toList();
    return named(columns, called, names);
  }

  private List<Column> values(JsonNode list, Scope around) {
    List<Column> columns = new ArrayList<>();
    for (JsonNode row : list.path("values")) {
      for (int i = 0; i < row.size(); i++) {
        Value value = expressions.read(row.get(i), around);
        if (i == columns.size()) {
          columns.add(Column.of("col" + i, value));
        } else {
          columns.set(i, Column.of("col" + i, columns.get(i).value().and(value)));
        }
      }
    }
    return columns;
  }

  private Column function(JsonNode table, Scope around) {
    JsonNode function = table.path("function");
    String name =
        ONE_COLUMN.get(SyntaxTree.text(function, "function_name").toLowerCase(Locale.ROOT));
    if (name == null || SyntaxTree.text(table, "with_ordinality").equals("WITH_ORDINALITY")) {
      throw new UncertainException();
    }
    return Column.of(name, expressions.read(function, around));
  }

  private List<Column> join(JsonNode join, Scope around) {
    List<Column> left = new ArrayList<>(from(join.path("left"), around));
    List<Column> right = new ArrayList<>(from(join.path("right"), around.with(left)));
    String type = SyntaxTree.text(join, "join_type");
    if (type.equals("SEMI") || type.equals("ANTI")) {
      return left;
    }
    List<String> using = SyntaxTree.texts(join, "using_columns");
    if (SyntaxTree.text(join, "ref_type").equals("NATURAL")) {
      left.stream()
          .filter(column -> !column.merged() && column.name() != null)
          .map(Column::name)
          .filter(name -> placeOf(name, right) >= 0)
          .forEach(using::add);
    }
    for (String name : using) {
      merge(name, type, left, right);
    }
    left.addAll(right);
    return left;
  }

  /**
   * Merges the two columns of a USING or NATURAL join into one, at the position of the left column.
   */
  private static void merge(String name, String type, List<Column> left, List<Column> right) {
    int inLeft = placeOf(name, left);
    int inRight = placeOf(name, right);
    if (inLeft < 0 || inRight < 0) {
      throw new UncertainException();
    }
    Value first = left.get(inLeft).value();
    Value second = right.get(inRight).value();
    Value shown =
        switch (type) {
          case "INNER", "LEFT" -> first;
          case "RIGHT" -> second;
          default -> first.and(second);
        };
    left.set(inLeft, left.get(inLeft).asMerged());
    right.set(inRight, right.get(inRight).asMerged());
    left.add(inLeft, Column.of(name, shown));
  }
}
