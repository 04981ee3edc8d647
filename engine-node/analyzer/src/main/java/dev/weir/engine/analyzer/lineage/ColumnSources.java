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
  private final ExpressionLineage expressions = new ExpressionLineage(this::query);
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
          .query(statement.root(), Scope.EMPTY).stream()
              .map(column -> column.value().columns())
              .toList();
    } catch (UnknownLineageException e) {
      return null;
    }
  }

  private List<ScopeColumn> query(JsonNode node, Scope outer) {
    enter();
    Map<String, List<ScopeColumn>> ctes = new HashMap<>(outer.ctes());
    for (JsonNode entry : node.path("cte_map").path("map")) {
      JsonNode body = entry.path("value");
      List<ScopeColumn> columns = query(body.path("query_node"), outer.withCtes(Map.copyOf(ctes)));
      ctes.put(
          SyntaxTree.text(entry, "key").toLowerCase(Locale.ROOT),
          named(columns, "", SyntaxTree.texts(body, "aliases")));
    }
    Scope scope = outer.withCtes(ctes);
    List<ScopeColumn> columns =
        switch (SyntaxTree.text(node, "type")) {
          case "SELECT_NODE" -> select(node, scope);
          case "SET_OPERATION_NODE" -> setOperation(node, scope);
          default -> throw new UnknownLineageException();
        };
    depth--;
    return columns;
  }

  private void enter() {
    if (++depth > DEPTH_MAX) {
      throw new UnknownLineageException();
    }
  }

  private List<ScopeColumn> setOperation(JsonNode node, Scope scope) {
    List<List<ScopeColumn>> operands = new ArrayList<>();
    node.path("children").forEach(child -> operands.add(query(child, scope)));
    String type = SyntaxTree.text(node, "setop_type");
    if (operands.isEmpty()) {
      throw new UnknownLineageException();
    }
    if (!type.startsWith("UNION")) {
      // In EXCEPT and INTERSECT, the other operands only filter rows and contribute no values.
      return operands.getFirst();
    }
    List<ScopeColumn> all = new ArrayList<>(operands.getFirst());
    for (List<ScopeColumn> operand : operands.subList(1, operands.size())) {
      if (!type.equals("UNION_BY_NAME") && operand.size() != all.size()) {
        throw new UnknownLineageException();
      }
      for (int i = 0; i < operand.size(); i++) {
        int at = type.equals("UNION_BY_NAME") ? indexOf(operand.get(i), all) : i;
        if (at < 0) {
          all.add(operand.get(i));
        } else {
          all.set(
              at,
              ScopeColumn.of(
                  all.get(at).name(), all.get(at).value().union(operand.get(i).value())));
        }
      }
    }
    return all;
  }

  private static int indexOf(ScopeColumn target, List<ScopeColumn> columns) {
    if (target.name() == null) {
      throw new UnknownLineageException();
    }
    return indexOf(target.name(), columns);
  }

  private static int indexOf(String name, List<ScopeColumn> columns) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).hasName(name) && !columns.get(i).merged()) {
        return i;
      }
    }
    return -1;
  }

  private List<ScopeColumn> select(JsonNode node, Scope scope) {
    Scope inside = scope.with(from(node.path("from_table"), scope));
    List<ScopeColumn> selected = new ArrayList<>();
    for (JsonNode item : node.path("select_list")) {
      if (SyntaxTree.text(item, "type").equals("STAR")) {
        selected.addAll(star(item, inside));
        continue;
      }
      ValueLineage value = expressions.read(item, inside);
      String alias = SyntaxTree.text(item, "alias");
      List<String> path = SyntaxTree.texts(item, "column_names");
      String own = path.isEmpty() ? null : path.getLast();
      selected.add(ScopeColumn.of(alias.isEmpty() ? own : alias, value));
      if (!alias.isEmpty()) {
        inside.aliases().putIfAbsent(alias.toLowerCase(Locale.ROOT), value);
      }
    }
    return selected;
  }

  private List<ScopeColumn> star(JsonNode star, Scope inside) {
    if (star.path("columns").asBoolean()
        || star.hasNonNull("expr")
        || !star.path("qualified_exclude_list").isEmpty()) {
      throw new UnknownLineageException();
    }
    String relation = SyntaxTree.text(star, "relation_name");
    Set<String> excluded = ExpressionLineage.lower(SyntaxTree.texts(star, "exclude_list"));
    Map<String, ValueLineage> replaced = new HashMap<>();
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
    List<ScopeColumn> columns = new ArrayList<>();
    for (ScopeColumn column : inside.columns()) {
      String name = column.name() == null ? "" : column.name().toLowerCase(Locale.ROOT);
      if ((relation.isEmpty() ? !column.merged() : column.belongsTo(relation))
          && !excluded.contains(name)) {
        columns.add(
            ScopeColumn.of(
                renamed.getOrDefault(name, column.name()),
                replaced.getOrDefault(name, column.value())));
      }
    }
    if (columns.isEmpty()) {
      // Here * expands the fields of a struct, and lineage analysis does not know those fields.
      throw new UnknownLineageException();
    }
    return columns;
  }

  private List<ScopeColumn> from(JsonNode table, Scope outer) {
    enter();
    List<String> names = SyntaxTree.texts(table, "column_name_alias");
    String alias = SyntaxTree.text(table, "alias");
    List<ScopeColumn> columns =
        switch (SyntaxTree.text(table, "type")) {
          case "EMPTY" -> List.of();
          case "BASE_TABLE" -> relation(table, alias, names, outer);
          case "SUBQUERY" -> named(query(table.path("subquery").path("node"), outer), alias, names);
          case "EXPRESSION_LIST" -> named(values(table, outer), alias, names);
          case "TABLE_FUNCTION" -> named(List.of(function(table, outer)), alias, names);
          case "JOIN" -> join(table, outer);
          default -> throw new UnknownLineageException();
        };
    depth--;
    return columns;
  }

  /**
   * Requalifies columns with a new relation name and renames the leading columns to {@code names}.
   */
  private static List<ScopeColumn> named(
      List<ScopeColumn> columns, String relation, List<String> names) {
    List<ScopeColumn> named = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      ScopeColumn column = columns.get(i);
      named.add(column.in(relation, i < names.size() ? names.get(i) : column.name()));
    }
    return named;
  }

  private List<ScopeColumn> relation(
      JsonNode table, String alias, List<String> names, Scope outer) {
    TableReference reference = statement.tables().get(table);
    List<String> path = SyntaxTree.texts(table.path("qualified_name"), "path");
    String label = alias.isEmpty() ? path.getLast() : alias;
    if (reference == null) {
      List<ScopeColumn> ctes = outer.ctes().get(path.getLast().toLowerCase(Locale.ROOT));
      if (ctes == null) {
        // Lineage is not computed for a recursive common table expression.
        throw new UnknownLineageException();
      }
      return named(ctes, label, names);
    }
    ResolvedRelation relation = relations.apply(reference);
    if (relation == null || relation instanceof ResolvedSchemaView) {
      throw new UnknownLineageException();
    }
    List<ScopeColumn> columns =
        relation.columns().stream()
            .map(
                name ->
                    ScopeColumn.of(
                        name, ValueLineage.of(new SourceColumn(relation.name().toString(), name))))
            .toList();
    return named(columns, label, names);
  }

  private List<ScopeColumn> values(JsonNode list, Scope outer) {
    List<ScopeColumn> columns = new ArrayList<>();
    for (JsonNode row : list.path("values")) {
      for (int i = 0; i < row.size(); i++) {
        ValueLineage value = expressions.read(row.get(i), outer);
        if (i == columns.size()) {
          columns.add(ScopeColumn.of("col" + i, value));
        } else {
          columns.set(i, ScopeColumn.of("col" + i, columns.get(i).value().union(value)));
        }
      }
    }
    return columns;
  }

  private ScopeColumn function(JsonNode table, Scope outer) {
    JsonNode function = table.path("function");
    String name =
        ONE_COLUMN.get(SyntaxTree.text(function, "function_name").toLowerCase(Locale.ROOT));
    if (name == null || SyntaxTree.text(table, "with_ordinality").equals("WITH_ORDINALITY")) {
      throw new UnknownLineageException();
    }
    return ScopeColumn.of(name, expressions.read(function, outer));
  }

  private List<ScopeColumn> join(JsonNode join, Scope outer) {
    List<ScopeColumn> left = new ArrayList<>(from(join.path("left"), outer));
    List<ScopeColumn> right = new ArrayList<>(from(join.path("right"), outer.with(left)));
    String type = SyntaxTree.text(join, "join_type");
    if (type.equals("SEMI") || type.equals("ANTI")) {
      return left;
    }
    List<String> using = SyntaxTree.texts(join, "using_columns");
    if (SyntaxTree.text(join, "ref_type").equals("NATURAL")) {
      left.stream()
          .filter(column -> !column.merged() && column.name() != null)
          .map(ScopeColumn::name)
          .filter(name -> indexOf(name, right) >= 0)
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
  private static void merge(
      String name, String type, List<ScopeColumn> left, List<ScopeColumn> right) {
    int inLeft = indexOf(name, left);
    int inRight = indexOf(name, right);
    if (inLeft < 0 || inRight < 0) {
      throw new UnknownLineageException();
    }
    ValueLineage first = left.get(inLeft).value();
    ValueLineage second = right.get(inRight).value();
    ValueLineage shown =
        switch (type) {
          case "INNER", "LEFT" -> first;
          case "RIGHT" -> second;
          default -> first.union(second);
        };
    left.set(inLeft, left.get(inLeft).asMerged());
    right.set(inRight, right.get(inRight).asMerged());
    left.add(inLeft, ScopeColumn.of(name, shown));
  }
}
